package bundle

// FileStamp is the key of a [FileSet]: the identity of a file and, for a file on disk, its size and modification time.
type FileStamp = fileStamp
