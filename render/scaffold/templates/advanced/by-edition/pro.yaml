# Applies where edition=pro. To change a value of image.yaml, write `$set`: two different values are an error.
params:
  rootSize:
    $set: 16G

config:
  os:
    hostname:
      $set: ${name}-pro
