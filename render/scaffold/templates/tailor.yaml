# The root of the workspace: every directory beside this file with an image.yaml in it is an image.
# `tailor render` writes into out/ beside it.
schemaVersion: 1

# The formats of images without `outputs:`.
defaults:
  outputs:
    - format: cosi

# Warn of every key and value that Image Customizer does not know, not only of likely typos.
checks:
  imageCustomizer: true

# `tailor export` begins each config with a comment that names its source, and stops at an edit that is not absorbed.
export:
  header: true
  edits: keep
