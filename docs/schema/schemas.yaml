# The JSON Schemas of tailor.yaml, image.yaml and fragments, in one place: they share most of what they say.
# `go test ./docs/schema -update` makes the .json files beside this one from it: `tailor`, `image` and `fragment` become a
# file each, with those of the other definitions that they use.
#
# Rules:
# * What tailor accepts, the schemas accept; what a schema cannot see, such as whether a text was quoted, tailor says.
# * Draft 7, which editors know best. Keywords beside a `$ref` do not count there, so `allOf` holds a `$ref` with company.
# * Every property has a description, its own or that of the definition it refers to. Only `false`, a key that is not
#   possible there, has none.
# * What holds for all keys of a map stands in `patternProperties`: an editor that follows an `additionalProperties` into
#   itself stops completing.
# * A keyword says nothing about values of other types (`items` nothing about maps), so one definition can say what holds
#   for a text, a list and a map at once.
# * Numbers and booleans stand for texts too: an unquoted `3.0` is the text `3.0` for tailor.

tailor:
  title: tailor.yaml
  description: Marks the root of a workspace, and says what holds for all of its images. It may be empty.
  type: [object, "null"]
  additionalProperties: false
  properties:
    schemaVersion:
      description: "The version of this format: 1, also when it is missing."
      enum: [1, "1", null]
    images:
      description: Which directories are images. Without it, every directory directly below the root that holds an image.yaml.
      type: [object, "null"]
      additionalProperties: false
      properties:
        members:
          description: "Directories of images, as paths or globs; \"*\" is the automatic set. A member without glob characters must be an image."
          allOf: [{ $ref: "#/definitions/texts" }]
        autoDiscover:
          description: Directories whose direct subdirectories are searched for images too.
          allOf: [{ $ref: "#/definitions/texts" }]
        exclude:
          description: Paths or globs of members to leave out.
          allOf: [{ $ref: "#/definitions/texts" }]
        inline:
          description: Images that are written here, with the keys of an image.yaml. Their directory is the root.
          type: [array, "null"]
          items: { $ref: "#/definitions/image" }
    defaults:
      description: What images have unless they say otherwise. Keys other than outputs are left alone.
      type: [object, "null"]
      properties:
        outputs:
          description: "The outputs of cells for which neither image nor fragments give any; without it, cosi."
          type: [array, "null"]
          items:
            type: object
            required: [format]
            properties:
              compression: { $ref: "#/definitions/compression" }
              format:
                description: The format of the image, a part of the slug.
                anyOf:
                  - { $ref: "#/definitions/format" }
                  - { $ref: "#/definitions/template" }
    params:
      description: "Values for ${NAME} in all images. A param of the same name in an image or a fragment overrides one."
      allOf: [{ $ref: "#/definitions/params" }]
    baseImages:
      description: "Slots that `base: { ref: NAME }` of an image names."
      type: [array, "null"]
      items:
        type: object
        additionalProperties: false
        required: [name, path]
        properties:
          name:
            description: The name of the slot, once in the list.
            allOf: [{ $ref: "#/definitions/text" }]
          path:
            description: The file of the base image.
            allOf: [{ $ref: "#/definitions/text" }]
          arch:
            description: Its architecture, which is that of the cells that use it unless they have an arch axis.
            enum: [amd64, arm64]
          source:
            description: Where the file comes from. tailor leaves it alone.
    render:
      description: What `tailor render` writes where.
      type: [object, "null"]
      additionalProperties: false
      properties:
        outputDir:
          description: "Where `tailor render` writes, relative to the root; `out` when it is missing."
          type: [string, number, boolean, "null"]
          minLength: 1
        assets:
          description: "`copy`, the default, copies the files that configs name; `none` does not."
          enum: [copy, none, null]
        bundleRoot:
          description: "A directory above the root, such as `..`, in which the files that configs name may lie; the tree below the output directory then begins there."
          type: [string, "null"]
          pattern: '^([^/].*/)?\.\.?/*$'
    export:
      description: What `tailor export` writes where.
      type: [object, "null"]
      additionalProperties: false
      properties:
        outputDir:
          description: Where `tailor export` writes, relative to the root; without it beside the `image.yaml` of each image.
          type: [string, number, boolean, "null"]
          minLength: 1
        header:
          description: Whether each exported config begins with two comment lines, which name its source and `tailor absorb`.
          type: [boolean, "null"]
        edits:
          description: Whether `tailor export` stops at a config with an edit that is not absorbed, or replaces it and keeps a copy.
          enum: [keep, replace, null]
        images:
          description: The names of the images to export; all when it is missing.
          allOf: [{ $ref: "#/definitions/texts" }]
        scope:
          description: Accepted for workspaces of the original tailor. An export has only configs.
          enum: [configsOnly, null]
    build:
      description: How `tailor build` starts Image Customizer.
      type: [object, "null"]
      additionalProperties: false
      properties:
        container:
          description: The container image of Image Customizer, which Docker or Podman runs with privileges; the official one when it is missing.
          type: [string, number, boolean, "null"]
          pattern: '^[A-Za-z0-9][A-Za-z0-9_.:/@+-]*$'
    generated:
      description: Globs, from the root, of files that a later step makes. Configs may name them before they are there.
      allOf: [{ $ref: "#/definitions/texts" }]
    merge: { $ref: "#/definitions/merge" }
    checks: { $ref: "#/definitions/checks" }
    warnings: { $ref: "#/definitions/warnings" }
    toolchains: { $ref: "#/definitions/leftAlone" }
    toolsDirSources: { $ref: "#/definitions/leftAlone" }
    runtime: { $ref: "#/definitions/leftAlone" }
    signing: { $ref: "#/definitions/leftAlone" }
    previewFeatures: { $ref: "#/definitions/leftAlone" }
  allOf:
    - if: { not: { required: [toolchains] } } # for the original tailor an empty list stands for all images
      then: { properties: { export: { properties: { images: { minItems: 1 } } } } }

image:
  title: image.yaml
  description: "One image: its axes, and what all of its cells have in common."
  type: object
  additionalProperties: false
  required: [name]
  properties:
    name:
      description: "The name of the image, the first part of its slugs: letters, digits, `.` and `-`."
      type: [string, number, boolean]
      pattern: "^[A-Za-z0-9.-]+$"
      not: { enum: [".", ".."] }
    fileName:
      description: "How the configs are named, such as `${edition}-${arch}`: `${slug}` when it is missing. `.yaml` is added."
      type: [string, number, boolean, "null"]
      minLength: 1
    imageName:
      description: "How the built images are named, such as `hub-${edition}-${version}`: `${slug}` when it is missing. The format adds the extension."
      type: [string, number, boolean, "null"]
      minLength: 1
    matrix: { $ref: "#/definitions/matrix" }
    selectors: { $ref: "#/definitions/selectors" }
    features:
      description: Names of the by-feature fragments that apply, in their order.
      type: [array, "null"]
      items: { $ref: "#/definitions/word" }
    skip:
      description: "`true` leaves the image out unless it, or one of its slugs, is named on the command line."
      type: [boolean, "null"]
    operation:
      description: "`customize` is the default. With `convert` the image has cells and no config: it is listed and not rendered."
      enum: [customize, create, convert, null]
    base: { $ref: "#/definitions/base" }
    outputs: { $ref: "#/definitions/outputs" }
    params: { $ref: "#/definitions/params" }
    rpmSources: { $ref: "#/definitions/rpmSources" }
    extraDependencies: { $ref: "#/definitions/extraDependencies" }
    extraParams: { $ref: "#/definitions/extraParams" }
    inputs:
      description: Built images of other cells, which the config can use as ${inputs.NAME}. They are built first.
      type: [array, "null"]
      items: { $ref: "#/definitions/input" }
    dependsOn:
      description: The names of images to build first. A change to them does not rebuild this image.
      allOf: [{ $ref: "#/definitions/texts" }]
    merge: { $ref: "#/definitions/merge" }
    assets:
      description: Paths and globs, from the directory of the image, of files to copy beside the configs although no value names them.
      allOf: [{ $ref: "#/definitions/texts" }]
    generated:
      description: Globs, from the directory of the image, of files that a later step makes. Configs may name them before they are there.
      allOf: [{ $ref: "#/definitions/texts" }]
    checks: { $ref: "#/definitions/checks" }
    config: { $ref: "#/definitions/config" }
    toolchain: { $ref: "#/definitions/leftAlone" }
    toolsDir: { $ref: "#/definitions/leftAlone" }
    signing: { $ref: "#/definitions/leftAlone" }
    outputArtifacts: { $ref: "#/definitions/leftAlone" }
    injectFiles: { $ref: "#/definitions/leftAlone" }
  allOf:
    - if: { required: [operation], properties: { operation: { const: convert } } }
      then: { properties: { config: { type: "null" } } }
    - if: { required: [selectors], properties: { selectors: { type: object } } }
      then: { required: [matrix], properties: { matrix: { type: object } } }

fragment:
  title: A fragment
  description: "What differs in the cells that the path of this file names: by-AXIS/VALUE.yaml."
  type: [object, "null"]
  additionalProperties: false
  properties:
    config: { $ref: "#/definitions/config" }
    base: { $ref: "#/definitions/base" }
    outputs: { $ref: "#/definitions/outputs" }
    params: { $ref: "#/definitions/params" }
    rpmSources: { $ref: "#/definitions/rpmSources" }
    extraDependencies: { $ref: "#/definitions/extraDependencies" }
    extraParams: { $ref: "#/definitions/extraParams" }
    skip:
      description: "`true` drops the cells that the fragment applies to, unless a slug names the cell or --select one of the values of the fragment. The last fragment decides."
      type: [boolean, "null"]
    signing: { $ref: "#/definitions/leftAlone" }

# The parts of image.yaml.

matrix:
  description: "The axes, in order, each with its values. Cells are all combinations; the last axis varies fastest. The order also decides which fragments apply later."
  type: [object, "null"]
  propertyNames: { $ref: "#/definitions/axisName" }
  properties:
    arch:
      description: The axis that is the architecture of the cell.
      type: array
      minItems: 1
      items: { enum: [amd64, arm64] }
  additionalProperties:
    description: "An axis with its values: letters, digits, `.` and `-`, taken by their literal text."
    type: array
    minItems: 1
    items: { $ref: "#/definitions/word" }

axisName:
  pattern: "^[A-Za-z0-9][A-Za-z0-9.-]*$"
  not: { const: feature }

word:
  type: [string, number, boolean]
  pattern: "^[A-Za-z0-9][A-Za-z0-9.-]*$"
  minimum: 0

selectors:
  description: Which cells of the matrix exist.
  type: [object, "null"]
  additionalProperties: false
  properties:
    include:
      description: Keeps the cells that match at least one of these; all when it is missing.
      allOf: [{ $ref: "#/definitions/selectorList" }]
    exclude:
      description: Drops the cells that match one of these.
      allOf: [{ $ref: "#/definitions/selectorList" }]

selectorList:
  type: [array, "null"]
  items: { $ref: "#/definitions/selector" }

selector:
  type: object
  propertyNames: { $ref: "#/definitions/axisName" }
  properties:
    arch:
      description: An architecture, or a list of them.
      anyOf:
        - enum: [amd64, arm64]
        - type: array
          minItems: 1
          items: { enum: [amd64, arm64] }
  additionalProperties:
    description: A value of the axis, or a list of values. An axis that is left out matches anything.
    type: [string, number, boolean, array]
    pattern: "^[A-Za-z0-9][A-Za-z0-9.-]*$"
    minimum: 0
    minItems: 1
    items: { $ref: "#/definitions/word" }

base:
  description: "What the image is made from: one of path, oci, azureLinux, ref, image and cell. It may be absent."
  allOf:
    - { $ref: "#/definitions/mapSection" }
    - { $ref: "#/definitions/noUse" }
  properties:
    path:
      description: A file.
    oci:
      description: An artifact in a registry.
      properties:
        uri:
          description: The address, as REGISTRY/NAME:TAG.
        platform:
          description: Such as `linux/arm64`, which also says the architecture of the cell.
    azureLinux:
      description: A release of Azure Linux.
      properties:
        variant:
          description: Such as `minimal-os`.
        version:
          description: Such as `3.0`, or `3.0.20250910` for one build.
    image:
      description: The name of the image to build on. Its cell is the one with the same values on the axes that both have.
    output:
      description: The format of that image, if it has several.
    cell:
      description: "Beside `image`, the values that choose its cell, such as `{ size: large }`. Without `image`, the slug of the cell to build on."
      anyOf:
        - { $ref: "#/definitions/textOrDirective" }
        - type: object
    ref:
      description: The name of a slot of `baseImages` in tailor.yaml.
      allOf: [{ $ref: "#/definitions/textOrDirective" }]
    arch:
      description: The architecture of the file at `path`, which is that of the cell unless there is an arch axis.
      anyOf:
        - enum: [amd64, arm64, null, $unset]
        - { $ref: "#/definitions/template" }
        - { $ref: "#/definitions/directiveAlone" }

input:
  type: object
  additionalProperties: false
  required: [name, image]
  properties:
    name:
      description: The NAME in ${inputs.NAME}.
      allOf: [{ $ref: "#/definitions/text" }]
    image:
      description: The name of the other image. Its cell is the one with the same values on the axes that both have.
      allOf: [{ $ref: "#/definitions/text" }]
    output:
      description: The format of that image, if it has several.
      anyOf:
        - { $ref: "#/definitions/format" }
        - { $ref: "#/definitions/template" }
        - type: "null"
    cell:
      description: "The values that choose its cell, such as `{ size: large }`."
      type: [object, "null"]
      additionalProperties: { $ref: "#/definitions/text" }

outputs:
  description: "The formats in which the image is made, a list of maps with a `format`. Lists of image and fragments append."
  allOf:
    - { $ref: "#/definitions/outputList" } # first: editors offer what they find first
    - { $ref: "#/definitions/listSection" }
    - { $ref: "#/definitions/noUse" }

outputList:
  items: { $ref: "#/definitions/output" }
  patternProperties:
    '^\$(set|replace|prepend|append|union|default|force)$': { $ref: "#/definitions/outputList" }

output:
  type: object
  anyOf:
    - required: [format]
    - { $ref: "#/definitions/directiveAlone" }
  properties:
    cosiCompressionLevel:
      description: How much a cosi or baremetal-image is compressed, from 1 to 22.
    compression: { $ref: "#/definitions/compression" }
    format:
      description: The format of the image, a part of the slug.
      anyOf:
        - { $ref: "#/definitions/format" }
        - { $ref: "#/definitions/template" }
        - { $ref: "#/definitions/directiveAlone" }

compression:
  description: "`zstd` compresses a disk image after the build, and adds `.zst` to its name."
  examples: [zstd]

format:
  enum: [cosi, vhd, vhd-fixed, vhdx, qcow2, raw, iso, pxe-dir, pxe-tar, baremetal-image]

params:
  description: "Texts for ${NAME} in strings. A param may use axes, arch, name, slug and other params; none has the name of an axis."
  allOf:
    - { $ref: "#/definitions/mapSection" }
    - { $ref: "#/definitions/noUse" }
    - { $ref: "#/definitions/noInclude" }

rpmSources:
  description: Sources of packages, a list.
  allOf:
    - { $ref: "#/definitions/listSection" }
    - { $ref: "#/definitions/noUse" }
    - { $ref: "#/definitions/noInclude" }

extraDependencies:
  description: "Paths and globs of files that the image depends on and that are not copied; their content counts for the digest."
  allOf:
    - { $ref: "#/definitions/listSection" }
    - { $ref: "#/definitions/noUse" }
    - { $ref: "#/definitions/noInclude" }

extraParams:
  description: More flags for Image Customizer. Lists of image and fragments append, and no ${NAME} is filled in.
  items:
    if: { propertyNames: { pattern: "^[^$]" } }
    then: { $ref: "#/definitions/extraParam" }
  allOf:
    - { $ref: "#/definitions/listSection" }
    - { $ref: "#/definitions/noUse" }
    - { $ref: "#/definitions/noInclude" }

extraParam:
  type: object
  additionalProperties: false
  required: [param]
  properties:
    param:
      description: A flag, such as `--package-snapshot-time`.
    value:
      description: Its value, if it takes one.

config:
  description: The Image Customizer config. Directives say how values meet those of other files.
  allOf: [{ $ref: "#/definitions/mapSection" }]

leftAlone:
  description: Accepted for workspaces of the original tailor, and left alone.

# Rules for configs, in tailor.yaml and in image.yaml.

merge:
  description: Policies for lists and scalars at some places under config. The last rule that fits counts; those of the image come after those of tailor.yaml.
  type: [array, "null"]
  items:
    type: object
    additionalProperties: false
    required: [at]
    anyOf:
      - required: [list]
      - required: [scalar]
    properties:
      at:
        description: "A path from config, such as `os.packages.install`: `*` is any key, `[*]` any item, `**` any number of keys and items."
        allOf: [{ $ref: "#/definitions/text" }]
      list:
        description: "What a later plain list does: `append` (the default), `set` adds what is missing, `replace`, `index` merges item by item by position, `key:NAME` or `key:NAME+NAME` by these keys."
        anyOf:
          - enum: [append, set, replace, index]
          - { type: string, pattern: '^key:[^+]+(\+[^+]+)*$' }
      scalar:
        description: "What a later plain scalar with another value does: `conflict` is an error, the default, `last` overrides."
        enum: [conflict, last]

checks:
  description: What must hold for every config after it was merged.
  type: [object, "null"]
  additionalProperties: false
  properties:
    imageCustomizer:
      description: "`true` warns of every key and value that Image Customizer does not know. Without it, only likely mistakes get a warning."
      type: [boolean, "null"]
    require:
      description: Patterns of places where there must be a value that is not null.
      allOf: [{ $ref: "#/definitions/textOrTexts" }]
    unique:
      description: Patterns; no two values that one of them names in a config are equal.
      allOf: [{ $ref: "#/definitions/textOrTexts" }]
    files:
      description: Patterns of values that name files, besides those that Image Customizer reads. Each file must be there.
      allOf: [{ $ref: "#/definitions/textOrTexts" }]
    schema:
      description: JSON Schemas that every config must fit, such as that of Image Customizer. Paths start at this file.
      allOf: [{ $ref: "#/definitions/textOrTexts" }]
    refs:
      description: Values that name others.
      type: [array, "null"]
      items:
        type: object
        additionalProperties: false
        required: [from, to]
        properties:
          from:
            description: A pattern; every value there must also be at one of the patterns of `to`.
            allOf: [{ $ref: "#/definitions/text" }]
          to:
            description: A pattern of the values that can be named, or a list of patterns.
            type: [string, number, boolean, array]
            minItems: 1
            items: { $ref: "#/definitions/text" }
    values:
      description: What values may be.
      type: [array, "null"]
      items:
        type: object
        additionalProperties: false
        required: [at]
        anyOf:
          - required: [match]
          - required: [oneOf]
          - required: [notEmpty]
          - required: [noneOf]
          - required: [notMatch]
          - required: [required]
        properties:
          at:
            description: A pattern; every value there is checked.
            allOf: [{ $ref: "#/definitions/text" }]
          match:
            description: "A regular expression that must match a part of the text; `^...$` is for all of it."
            allOf: [{ $ref: "#/definitions/text" }]
          oneOf:
            description: The values that are allowed.
            allOf: [{ $ref: "#/definitions/texts" }]
          notEmpty:
            description: "`true` refuses null, an empty text, an empty list and an empty map."
            type: [boolean, "null"]
          noneOf:
            description: The values that are forbidden, also in package lists, source files and base configs.
            allOf: [{ $ref: "#/definitions/texts" }]
          notMatch:
            description: A regular expression that must match nowhere, also not in package lists, source files and base configs.
            allOf: [{ $ref: "#/definitions/text" }]
          required:
            description: "`true` refuses a config that has no value there."
            type: [boolean, "null"]
          where:
            description: "The cells that the rule applies to, such as `{ env: prod }`; all when it is missing."
            anyOf:
              - { $ref: "#/definitions/selector" }
              - { $ref: "#/definitions/selectorList" }
              - { $ref: "#/definitions/selectors" }
          message:
            description: Your explanation of the rule, which its errors show.
            allOf: [{ $ref: "#/definitions/text" }]

warnings:
  description: "Codes of warnings to silence, `CODE: off`."
  type: [object, "null"]
  additionalProperties: false

off:
  enum: ["off", false, "false"]

# Texts.

text:
  type: [string, number, boolean]

texts:
  type: [array, "null"]
  items: { $ref: "#/definitions/text" }

textOrTexts:
  type: [string, number, boolean, array, "null"]
  items: { $ref: "#/definitions/text" }

textOrDirective:
  type: [string, number, boolean, "null", object]
  minProperties: 1
  propertyNames: { pattern: '^\$' }

template:
  type: string
  pattern: '\$\{'

path:
  type: string
  pattern: '^[^/\\][^\\]*$'

# Values that merge, and directives. A value is anything, as long as its maps hold plain keys, or directives that may
# share a map. The table of directives in package directives adds the directives here, and where they are named below.

value:
  patternProperties:
    "^([^$]|$)": { $ref: "#/definitions/value" }
  additionalProperties: false
  items: { $ref: "#/definitions/item" }

standsAlone:
  maxProperties: 1

amongListDirectives:
  propertyNames: { enum: [] }

insertBody:
  if: { type: array }
  then: { items: { $ref: "#/definitions/insertion" } }
  else: { $ref: "#/definitions/insertion" }

onlyTrue:
  const: true

paths:
  if: { type: array }
  then: { items: { $ref: "#/definitions/use" } }
  else: { $ref: "#/definitions/use" }

use:
  type: [string, object]
  pattern: '^[^/\\][^\\]*$'
  additionalProperties: false
  required: [path]
  properties:
    path:
      description: The file.
      allOf: [{ $ref: "#/definitions/path" }]
    params:
      description: "Values for ${NAME} in the file, which declares them with defaults in `$params`. They may use axes, arch and name."
      type: [object, "null"]
      additionalProperties: { $ref: "#/definitions/text" }

directiveAlone:
  type: object
  minProperties: 1
  propertyNames: { pattern: '^\$' }

# An item of a list: only keys can be unset, and markers stand around lists or on fields.
item:
  allOf: [{ $ref: "#/definitions/value" }]
  properties: { $unset: false, $default: false, $force: false }

# The value of a directive, or of a section.
body:
  allOf: [{ $ref: "#/definitions/value" }]
  properties: { $unset: false }

# A list, or directives that make one.
listBody:
  allOf:
    - { $ref: "#/definitions/body" }
    - { $ref: "#/definitions/makesList" }

makesList:
  type: [array, object]
  minProperties: 1
  propertyNames: { pattern: '^\$' }
  properties: { $use: false, $text: false }
  patternProperties:
    '^\$(set|default|force)$': { $ref: "#/definitions/makesList" }

removeBody:
  if: { type: array }
  then:
    items:
      if: { type: object, required: [$match] }
      then: { $ref: "#/definitions/match" }
      else: { $ref: "#/definitions/item" }
  else: { $ref: "#/definitions/listBody" }

included:
  additionalProperties: false
  required: [$include]
  properties:
    $include:
      description: Is replaced by the content of a file.
      allOf: [{ $ref: "#/definitions/path" }]

mergeBody:
  if: { type: object, required: [$include] }
  then: { $ref: "#/definitions/included" }
  else: { $ref: "#/definitions/writtenMergeBody" }

writtenMergeBody:
  type: object
  additionalProperties: false
  required: [items]
  oneOf:
    - required: [key]
    - required: [index]
  properties:
    key:
      description: The key, or a list of keys, by which items belong together.
      type: [string, array, object]
      allOf: [{ $ref: "#/definitions/included" }]
      minLength: 1
      minItems: 1
      items: { type: [string, number, boolean], minLength: 1 }
    index:
      description: The position of the first item, counted from 0, for items without a key.
      type: integer
      minimum: 0
      maximum: 99999
    items:
      description: "Maps with what changes, each with the key of the item that it belongs to. An item that belongs to none is appended."
      allOf: [{ $ref: "#/definitions/listBody" }]
      items:
        type: object
        propertyNames: { pattern: '^(\$use$|\$include$|[^$]|$)' }

insertion:
  if: { type: object, required: [$include] }
  then: { $ref: "#/definitions/included" }
  else: { $ref: "#/definitions/writtenInsertion" }

writtenInsertion:
  type: object
  additionalProperties: false
  required: [items]
  oneOf:
    - required: [before]
    - required: [after]
  properties:
    before:
      description: "The item before which the items go, as it was added, or `{ $match: MAP }`. It fits exactly one."
      allOf: [{ $ref: "#/definitions/anchor" }]
    after:
      description: "The item behind which the items go, as it was added, or `{ $match: MAP }`. It fits exactly one."
      allOf: [{ $ref: "#/definitions/anchor" }]
    items:
      description: The items to insert.
      allOf: [{ $ref: "#/definitions/listBody" }]

anchor:
  if: { type: object, required: [$match] }
  then: { $ref: "#/definitions/match" }
  else: { $ref: "#/definitions/body" }

match:
  additionalProperties: false
  properties:
    $match:
      description: "Stands for the maps that contain these entries: maps inside likewise, everything else equal."
      type: object
      minProperties: 1
      if: { required: [$include] }
      then: { $ref: "#/definitions/included" }
      else: { $ref: "#/definitions/plain" }

plain:
  propertyNames: { pattern: "^([^$]|$)" }
  patternProperties: { "": { $ref: "#/definitions/plain" } }
  items: { $ref: "#/definitions/plain" }

markerBody:
  allOf:
    - { $ref: "#/definitions/body" }
    - { $ref: "#/definitions/noUse" }
    - { $ref: "#/definitions/noReset" }

# What is always plain cannot stand inside a marker.
noReset:
  properties: { $set: false, $replace: false, $unset: false }
  patternProperties:
    "^([^$]|$)": { $ref: "#/definitions/noReset" }

noUse:
  properties: { $use: false }
  patternProperties: { "": { $ref: "#/definitions/noUse" } }
  items: { $ref: "#/definitions/noUse" }

noInclude:
  properties: { $include: false, $text: false }
  patternProperties: { "": { $ref: "#/definitions/noInclude" } }
  items: { $ref: "#/definitions/noInclude" }

# A section that is a map after merging, and one that is a list.
mapSection:
  type: [object, "null"]
  allOf: [{ $ref: "#/definitions/body" }]
  properties: { $replace: false, $text: false }

listSection:
  if: { not: { type: "null" } }
  then: { $ref: "#/definitions/listBody" }
