// Package e2e tests tailor from outside: the tests build the program and run it. Some give its output to the real Image
// Customizer. Others kill and interrupt renders, run two of them in one directory, and fill the disk.
//
// All of them take long, see package long. Those with Image Customizer need its path in TAILOR_IC. From the top of the
// repository:
//
//	go build -C .ci/ic -o /tmp/imagecustomizer github.com/microsoft/azure-linux-image-tools/toolkit/tools/imagecustomizer
//	TAILOR_LONG=1 TAILOR_IC=/tmp/imagecustomizer go test ./internal/dev/e2e
//
// Signals come at random times. -v prints their seed, and -seed repeats it. The disk is a small file system that the
// test mounts; without the right to do so, it is skipped.
package e2e
