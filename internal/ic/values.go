package ic

import (
	"regexp"
	"strings"
	"sync"
)

// OCIImage returns the value of `--image` for an artifact in a registry.
func OCIImage(uri string) string { return "oci:" + uri }

// AzureLinuxImage returns the value of `--image` for a release of Azure Linux. Unlike an `oci:` address of the same
// release, this form makes Image Customizer check the signature.
func AzureLinuxImage(variant, version string) string { return "azurelinux:" + variant + ":" + version }

var imageSyntax = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`^(oci:[^/\s]+/[a-z0-9]\S*|azurelinux:[a-z0-9][a-z0-9._-]*:\d+\.\d+(\.\d+)?)$`)
})

// IsImageRef reports whether a value of `--image` has the right form.
func IsImageRef(value string) bool { return imageSyntax().MatchString(value) }

// IsISO reports whether Image Customizer treats the base image name as an ISO. It checks only the extension.
func IsISO(name string) bool { return strings.HasSuffix(name, ".iso") }

// RPMSourceValue returns the value of `--rpm-source` for the path name. It escapes commas, at which the flag splits its
// value.
func RPMSourceValue(name string) string { return strings.ReplaceAll(name, ",", `\,`) }
