package doctest_test

// noCure says why nothing can be applied, although the help has a text in backquotes.
var noCure = map[string]string{
	"T0101": "only names a directive, and offers no line",
	"T0210": "only names a directive for inherited outputs, and the example inherits none",
	"T0305": "the text in backquotes is part of the reason",
	"T0431": "only names a directive for inherited items, and the example inherits none",
	"T0443": "only names the directive to remove",
	"T0508": "the text in backquotes is part of the reason",
	"T0522": "the text in backquotes is part of the reason",
	"T0611": "only names a command of git, for a workspace that was moved",
	"T0810": "only names a file, and a second render has no warning anyway",
	"T0832": "needs git-lfs and its server",
	"T0860": "needs a clone, and a repository to fetch the submodule from",
}

// cures says how to follow the help of an example. Each cure is tried in a copy of its own. Without an entry,
// "did you mean `x`?" replaces the primary span with x.
var cures = map[string][]cure{
	// YAML.
	"T0103": {replace("a\x01b", quote(1))},
	"T0108": {replace("{{ key }}", quote(1))},
	"T0114": {replace("config:", quote(1).in("config:\n  shared: %s { hostname: a }"))},
	"T0115": {replace("<<: 1", quote(1).in("shared: &anchor { a: 1 }\n  <<: %s")), atSpan(quote(2))},
	"T0118": {atSpan(quote(1))},
	"T0130": {replace("noexec,nodev", quote(2))},
	"T0131": {replace("selinux:", quote(1).fill("KEY", "selinux"))},
	"T0132": {replace("[(( prepend )), vim]", quote(1).in("{ %s: [vim] }"))},

	// The workspace and its images.
	"T0202": {replace("features: fips", quote(1).fill("...", "fips")), replace(" fips", quote(2).in("\n  %sfips"))},
	"T0203": {replace("config:", quote(1).in("%s\nconfig:"))},
	"T0204": {replace("_", quote(1)), replace("_", quote(2))},
	"T0209": {removeLine(quote(1)), removeLine(quote(2))},
	"T0211": {replace("path: base.vhdx", quote(1))},
	"T0213": {steps(
		replace("ref: azl3", quote(1).fill("NAME", "azl3")),
		create("tailor.yaml", "baseImages:\n"+
			"  - { name: azl3-amd64, path: amd64.vhdx, arch: amd64 }\n"+
			"  - { name: azl3-arm64, path: arm64.vhdx, arch: arm64 }"),
	)},
	"T0214": {
		steps(create("other/image.yaml", "name: solo"), addFlag(quote(1).fill("PATH", "other"))),
		execute(quote(2).fill("NAME", "solo")),
	},
	"T0215": {execute(quote(1).fill("NAME", "solo"))},
	"T0218": {atSpan(word(2)), atSpan(word(6)), replace(`"os.users[**].name"`, word(12).in("'os.users%s.name'"))},
	"T0219": {replace("${edition}", quote(1).in("${edition}-%s"))},
	"T0221": {replace("confg", quote(1))}, // The span is the whole reference.
	"T0231": {appendTo("tailor.yaml", setting(quote(2), quote(1).in("[%s]")))},
	"T0233": {removeLine(quote(1))},
	"T0234": {replace("${edition}", quote(1).in("${edition}-%s"))},

	// The matrix and the paths of fragments.
	"T0301": {replace("_", quote(1)), replace("_", quote(2))},
	"T0302": {replace("amd64, riscv", quote(1)), atSpan(quote(2))},
	"T0308": {appendTo("image.yaml", quote(1).in("%s { edition: [home, pro] }")), removeLine(quote(2))},
	"T0309": {removeLine(quote(1))},
	"T0324": {move(markedFile, inMessage)},
	"T0325": {move(markedFile, quote(1))},
	"T0327": {atSpan(quote(1).in("fi%sps")), atSpan(quote(2).in("fi%sps"))},
	"T0328": {move(markedFile, quote(1))},
	"T0330": {move(quote(1), quote(2))},
	"T0331": {move(own("by_edition/pro.yaml"), quote(1).fill("<value>", "pro"))},
	"T0350": {
		appendTo("gateway/by-edition/home.yaml",
			quote(1).in("config: { os: { kernelCommandLine: { extraCommandLine: { %s: [debug, quiet] } } } }")),
		appendTo("tailor.yaml", quote(2)),
	},
	"T0351": {
		steps(replace("price: 12", quote(1).in("price: 12, %s")), replace("$${price}", quote(2))),
		steps(replace("price: 12", quote(1).in("price: 12, %s")), replace("$${price}", quote(3))),
	},

	// Merging.
	"T0401": {replace("hostname: gateway-pro", quote(1))},
	"T0402": {removeLine(quote(1))},
	"T0404": {steps(
		replace("config:\n  os:\n    hostname: { $select: { pro: gateway-pro } }\n", own("")),
		create("new.yaml", "config: { os: { hostname: gateway-pro } }"),
		move(own("new.yaml"), quote(1)),
	)},
	"T0405": {replace("$replace", quote(1))},
	"T0406": {replace("$append: vim", quote(1))},
	"T0407": {
		replace("install: [vim, $unset]", quote(1).fill("KEY", "install")),
		replace("[vim, $unset]", quote(2).in("{ %s: [vim] }")),
	},
	"T0408": {
		steps(replace("params", quote(1)), create("common.yaml", "os: { hostname: a }")),
		steps(replace("params", quote(2)), create("common.yaml", "path: disk.vhdx")),
		steps(replace("params", quote(3)), create("common.yaml", "- format: raw")),
	},
	"T0413": {atSpan(inNote)},
	"T0414": {appendTo("by-channel/beta.yaml", quote(1).in("config: { os: { hostname: { %s: beta } } }"))},
	"T0416": {replaceIn("image.yaml", "storage:", quote(1).in("spare: { %s: layouts/double.yaml }, storage:"))},
	"T0417": {replace("[vim]", quote(1).in("{ %s: [vim] }"))},
	"T0418": {
		steps(atSpan(quote(1)), create("home.yaml", "a: 1"), create("pro.yaml", "a: 2")),
		steps(atSpan(quote(2)), create("amd64.yaml", "a: 1")),
		steps(atSpan(quote(3)), create("solo.yaml", "a: 1")),
	},
	"T0419": {
		replace("key: permissions", quote(1)),
		steps(replace("$merge: { key: permissions, items", quote(2)), replace("] } }", own("] }"))),
	},
	"T0421": {replace("$include", quote(1))},
	"T0422": {replace("- frr\n        - $append: [htop]", quote(1).fill("old", "vim").fill("new", "frr, htop"))},
	"T0433": {atSpan(quote(1))},
	"T0442": {replace("[frr]", quote(2).in("{ %s: [frr] }"))},
	"T0450": {replaceIn("image.yaml", "name: setup, content: uname", quote(1).in("%s: other, content: uname"))},
	"T0452": {replace("$merge: { index: 1, items: [{ maxSize: 4G }] }", quote(1).in("%s: [{ maxSize: 4G }]"))},
	"T0454": {replace("[{ $match: { name: debug } }]", quote(1).in("{ %s: [{ $match: { name: debug } }] }"))},
	"T0455": {
		replace("uid:", quote(1).in("%s: admin, uid:")),
		replace("[{ uid: 1000 }]", quote(2).in("{ %s: [{ uid: 1000 }] }")),
	},
	"T0460": {steps(
		replace("{ $default: { $use: ssh.yaml } }", own("{ $use: ssh.yaml }")),
		replaceIn("ssh.yaml", "[sshd]", quote(1).in("{ %s: [sshd] }")),
	)},
	"T0461": {replace("$use: packages.yaml", quote(1).in("install: { %s: packages.yaml }"))},
	"T0470": {replace("config: { os: { user: $unset } }", setting(quote(1), own("$unset")))}, // The span is the value.
	"T0471": {replace("additionalFiles: [{ destination: /etc/motd, content: { $set: pro } }]",
		quote(1).fill("...", "{ destination: /etc/motd, content: { $set: pro } }"))},
	"T0472": {atSpan(quote(1))},
	"T0473": {replace("{ enable: $unset }", quote(1))},
	"T0475": {replace("[{ name: admin, uid: 1001 }]", quote(1).fill("...", "{ name: admin, uid: 1001 }").in("{ %s }"))},
	"T0477": {
		appendTo("image.yaml", helpBlock),
		replace("disks:\n      - partitions: [{ id: data, size: 1G }]",
			phrase(inNote).fill("...", "{ partitions: [{ id: data, size: 1G }] }")),
	},
	"T0478": {replace("remove:", quote(1).in("%s, remove:"))},
	"T0480": {steps(atSpan(quote(1)), replace("services", quote(2).in("  %s")))}, // The example has two warnings.
	"T0482": {replace("selinux: enforcing", quote(1))},

	// Interpolation.
	"T0501": {atSpan(quote(1)), replace("${", quote(2))},
	"T0502": {replace("${", quote(1))},
	"T0503": {replace("${name", quote(1).in("${name%s")), replace("${", quote(2))},
	"T0506": {appendTo("image.yaml", setting(quote(3), quote(2).in("{ %s: [amd64, arm64] }")))},
	"T0509": {appendTo("image.yaml", quote(1).in(`config: { os: { hostname: "%s" } }`))},
	"T0512": {addFlag(quote(1))},
	"T0521": {atSpan(quote(1))},
	"T0523": {replace("  ${gates}", quote(1))},

	// The command line. A command that only shows more must work while the problem is there.
	"T0602": {
		atSpan(quote(1).fill("AXIS", "edition").fill("VALUE", "pro")),
		atSpan(quote(2).fill("AXIS", "edition").fill("VALUE,", "home,").fill("VALUE", "pro")),
	},
	"T0605": {instead(quote(1))},
	"T0610": {atSpan(quote(1)), atSpan(quote(2))},
	"T0625": {instead(quote(1))},
	"T0631": {steps(
		replace("[home, pro]", quote(1).in("[home, pro, %s]")),
		instead(quote(2).in("tailor slugs -s %s=lab")),
	)},
	"T0633": {execute(quote(1)), execute(quote(2).in("rm %s"))},
	"T0641": {omit(quote(1).in("%s all"))},
	"T0642": {replace("hub-${edition}", quote(1).fill("-${arch}", ""))}, // These names have no architecture.
	"T0660": {execute(quote(1).in("%s edition=pro"))},
	"T0670": {execute(quote(1)), execute(quote(2))},
	"T0672": {steps(
		move(markedFile, quote(1).fill("${edition}", "lab")),
		replaceIn(commandLine, "lab.yaml", quote(1).fill("${edition}", "lab")),
	)},
	"T0673": {execute(quote(1).in("echo '  imageHistory: none' >> %s"))},

	// Reading and writing.
	"T0703": {addFlag(quote(1).in("%s other"))},
	"T0708.2": {
		steps(installMock("customizer"), replace("--ic imagecustomiser", quote(1).in("%s customizer"))),
		steps(installMock("docker"), replace("--ic imagecustomiser", quote(2))),
	},
	"T0713": {replaceIn(commandLine, `'docker run --privileged -v "$PWD:/ws" -w /ws ic'`, quote(1))},

	// Assets, output directories and builds.
	"T0801": {steps(
		appendTo("images/tailor.yaml", setting(quote(1), own(".."))),
		appendTo("images/tailor.yaml", inNote),
	)},
	"T0802": {appendTo("image.yaml", quote(1).in("%s [maps.db]"))},
	"T0807": {addFlag(quote(1).in("%s other")), addFlag(quote(2))},
	"T0808": {
		replaceIn("tailor.yaml", "export: { outputDir: out }", setting(quote(1), own("other"))),
		addFlag(quote(2).in("%s other")),
	},
	"T0809": {execute(quote(1))},
	"T0812": {replaceIn(commandLine, "--depfile image.yaml", quote(1).in("%s out.d"))},
	"T0813": {steps(appendTo("tailor.yaml", quote(1)), appendTo("tailor.yaml", inNote))},
	"T0834": {steps( // The example has two warnings, and only the second one has an offer.
		atSpan(own("rpms")),
		create("rpms/a.rpm", "a package"),
		appendTo("image.yaml", quote(1).in("%s [version.txt]")),
	)},
	"T0835": {addFlag(quote(1))},
	"T0836": {steps(
		move(markedFile, own("solo_arm64_cosi.yaml")),
		execute(quote(1).fill("FILE", "solo_arm64_cosi.yaml")),
	)},
	"T0837": {addFlag(quote(1).in("%s other"))},
	"T0850": {
		addBase(quote(2).fill("FILE", "disk.vhdx")),
		steps(
			addBase(quote(3).fill("NAME", "azl3")),
			create("tailor.yaml", "images: { members: [.] }\nbaseImages: [{ name: azl3, path: disk.vhdx }]"),
		),
		steps(
			addBase(quote(4).fill("NAME", "core")),
			create("tailor.yaml", "images: { members: [., core] }"),
			create("core/image.yaml", "name: core\nbase: { path: disk.vhdx }\noutputs: [{ format: raw }]"),
		),
		steps(addBase(quote(5).fill("REGISTRY/NAME:TAG", "registry.example/core:3.0")), addPreview),
		steps(addBase(quote(6)), addPreview),
	},
	"T0851": {
		atSpan(quote(1)), atSpan(quote(2)), atSpan(quote(3)), atSpan(quote(4)),
		atSpan(quote(5)), atSpan(quote(6)), atSpan(quote(7)),
	},
	"T0852": {appendTo("image.yaml", setting(quote(2), quote(1).in("{ %s }")))},
	"T0855": {appendTo("image.yaml", quote(1))},
	"T0856": {appendTo("image.yaml", quote(1).in("  %s"))},
	"T0857": {steps(omit(quote(1).in("%s 'my images'")), before(own("cd 'my images'")))},
	"T0861": {replace("image: core", quote(2).in("image: core, %s"))},
	"T0863": {replace("output: { artifacts: { path: sign } }", setting(quote(1), quote(2)))},
	"T0864": {execute(quote(1)), execute(quote(2))},
	"T0865": {replace("core.vhdx", quote(1).in(`"core-%s.vhdx"`))},
	"T0866": {steps(create("rpms/a.rpm", "a package"), execute(quote(1)))},
	"T0867": {
		steps(
			replace("password: { type: hashed, value: { $text: secrets/dev.hash } }", helpLine(4)),
			appendTo("image.yaml", helpLine(2)),
		),
		steps(
			replace("password: { type: hashed, value: { $text: secrets/dev.hash } }",
				helpLine(6).in("uid: 1000\n    additionalFiles: [{ destination: /etc/hash, %s }]")),
			appendTo("image.yaml", helpLine(2)),
		),
	},
}

// installMock puts a script first on the PATH that stands for Image Customizer: it creates the image that it is asked
// for. It also creates the base of the example.
func installMock(name string) cure {
	return steps(
		create("bin/"+name, `#!/bin/sh
while [ $# -gt 1 ] && [ "$1" != --output-image-file ]; do shift; done
[ -z "$2" ] || echo image >"$2"`),
		execute(own("chmod +x bin/"+name)),
		before(own(`export PATH="$PWD/bin:$PATH"`)),
		create("disk.vhdx", "a disk"),
	)
}

// addBase writes the phrase below the key that the help of T0850 begins with.
func addBase(p phrase) cure { return appendTo("image.yaml", setting(quote(1), p.in("{ %s }"))) }

// addPreview adds the preview feature that the help of T0850 ends with.
func addPreview(x *trial) { replace("config:", quote(7).in("config:\n  %s"))(x) }
