package doctest_test

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/textproto"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"tailor/docs/schema"
	"tailor/internal/dev/long"
)

// TestEditor follows docs/how-to/editor-and-shell.md with the real YAML language server: in a new workspace right after
// `init`, and in the example with and without the schema of the pinned Image Customizer. TAILOR_YAML_SERVER must hold
// the path of the server.
func TestEditor(t *testing.T) {
	long.Test(t)
	t.Parallel()
	program := os.Getenv("TAILOR_YAML_SERVER")
	if program == "" {
		t.Skip("TAILOR_YAML_SERVER is not set: it must hold the path of yaml-language-server")
	}
	dir := t.TempDir()
	runHelp(t, dir, `top='`+repository(t)+`'
		ic=$(go list -C "$top/.ci/ic" -f '{{.Dir}}' \
			github.com/microsoft/azure-linux-image-tools/toolkit/tools/imagecustomizerapi)
		mkdir new && (cd new && tailor init gateway advanced)
		cp -R "$top/testdata/examples/appliance" plain && (cd plain && tailor schema --write)
		cp -R "$top/testdata/examples/appliance" example && cd example
		cp "$ic/schema.json" ic.schema.json
		grep -q '^checks:' tailor.yaml || echo 'checks:' >>tailor.yaml
		sed -i.bak 's/^checks:/&\n  schema: ic.schema.json/' tailor.yaml
		tailor validate --strict
		tailor schema --write`)
	s := startServer(t, program)

	kinds := map[string]string{"tailor": "tailor.yaml", "image": "*/image.yaml", "fragment": "*/by-*/*.yaml"}
	for kind, pattern := range kinds {
		names, _ := filepath.Glob(filepath.Join(dir, "*", pattern))
		if len(names) < 2 {
			t.Errorf("only %d files are %s", len(names), pattern)
		}
		for _, name := range names {
			text, _ := os.ReadFile(name)
			if marks := s.open(name, schema.Modeline(kind, filepath.Dir(pattern))+"\n"+string(text)); len(marks) > 0 {
				t.Errorf("%s is marked: %v", name, marks)
			}
		}
	}

	for _, workspace := range []string{"new", "plain", "example"} {
		tryFragments(s, dir+"/"+workspace+"/gateway/by-edition/", workspace != "plain")
	}
}

// tryFragments edits new fragments in a directory. marksKeys says whether the schema refuses unknown keys.
func tryFragments(s *server, dir string, marksKeys bool) {
	head := schema.Modeline("fragment", "gateway/by-edition") + "\nconfig:\n  os:\n"
	for key, text := range map[string]string{
		"pakages": "    pakages: { install: [vim] }",
		"user":    "    users: { $append: [{ user: admin, uid: '${uid}' }] }",
		"$sett":   "    hostname: { $sett: a }",
	} {
		marks := s.open(dir+key+".yaml", head+text)
		if !marksKeys && key != "$sett" {
			key = ""
		}
		if (key == "") != (len(marks) == 0) || len(marks) > 1 || key != "" && !strings.Contains(marks[0].Message, key) {
			s.t.Errorf("%s: the marks of %s are %v", dir, text, marks)
		}
	}
	right := "    hostname: a\n    selinux: { mode: { $set: '${mode}' } }\n    modules: [{ options: { a: b } }]\n" +
		"  storage: { disks: [{ partitions: [{ size: grow }, { size: 4G, type: esp }] }],\n" +
		"    filesystems: [{ mountPoint: / }] }"
	if marks := s.open(dir+"right.yaml", head+right); len(marks) > 0 {
		s.t.Errorf("%s: a right fragment is marked: %v", dir, marks)
	}
	for key, text := range map[string]string{
		"hostname":        "    ",
		"install":         "    packages:\n      ",
		"secondaryGroups": "    users:\n      $append:\n        - name: a\n          ",
		"$remove":         "    packages:\n      install:\n        $",
		"enforcing":       "    selinux:\n      mode: ",
		"xbootldr":        "  storage:\n    disks:\n      - partitions:\n          - type: ",
	} {
		if offers := s.complete(dir+key+".yaml", head+text); !slices.Contains(offers, offer{key}) {
			s.t.Errorf("%s: %s is not among %v", dir, key, offers)
		}
	}
}

// server is a running language server.
type server struct {
	t   *testing.T
	in  io.Writer
	out *textproto.Reader
}

type (
	mark struct {
		Message string `json:"message"`
	}
	offer struct {
		Label string `json:"label"`
	}
)

// message is what the test reads of a message of the protocol.
type message struct {
	ID     json.RawMessage `json:"id"`
	Method string          `json:"method"`
	Params struct {
		URI         string `json:"uri"`
		Diagnostics []mark `json:"diagnostics"`
		Items       []struct {
			Section string `json:"section"`
		} `json:"items"`
	} `json:"params"`
	Result struct {
		Items []offer `json:"items"`
	} `json:"result"`
}

// offline are settings with which the server fetches nothing. It hands telemetry to its client, and this one drops it.
const offline = `{"validate":true,"completion":true,
	"schemaStore":{"enable":false},"kubernetesCRDStore":{"enable":false}}`

func startServer(t *testing.T, program string) *server {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 3*patience)
	cmd := exec.CommandContext(ctx, program, "--stdio")
	in, _ := cmd.StdinPipe()
	out, _ := cmd.StdoutPipe()
	t.Cleanup(func() {
		cancel()
		cmd.Wait()
	})
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	s := &server{t, in, textproto.NewReader(bufio.NewReader(out))}
	s.ask("initialize", `{"processId":null,"rootUri":null,"capabilities":{"workspace":{"configuration":true}}}`)
	s.send(`"method":"initialized","params":{}`)
	s.await(func(m message) bool { return m.Method == "workspace/configuration" })
	return s
}

func (s *server) send(members string) {
	body := `{"jsonrpc":"2.0",` + members + `}`
	fmt.Fprintf(s.in, "Content-Length: %d\r\n\r\n%s", len(body), body)
}

// await answers the requests of the server until a wanted message comes.
func (s *server) await(wanted func(message) bool) message {
	s.t.Helper()
	for {
		header, err := s.out.ReadMIMEHeader()
		if err != nil {
			s.t.Fatalf("the server ended: %v", err)
		}
		size, _ := strconv.Atoi(header.Get("Content-Length"))
		body := make([]byte, size)
		io.ReadFull(s.out.R, body)
		var m message
		json.Unmarshal(body, &m) // messages of other shapes are not wanted
		if m.ID != nil && m.Method != "" {
			settings := slices.Repeat([]string{"{}"}, len(m.Params.Items))
			for i, item := range m.Params.Items {
				if item.Section == "yaml" {
					settings[i] = offline
				}
			}
			s.send(fmt.Sprintf(`"id":%s,"result":[%s]`, m.ID, strings.Join(settings, ",")))
		}
		if wanted(m) {
			return m
		}
	}
}

func (s *server) ask(method, params string) message {
	s.send(fmt.Sprintf(`"id":1,"method":%q,"params":%s`, method, params))
	return s.await(func(m message) bool { return m.Method == "" })
}

// open returns what the server marks in a file with a text.
func (s *server) open(name, text string) []mark {
	uri := "file://" + name
	s.send(fmt.Sprintf(`"method":"textDocument/didOpen",`+
		`"params":{"textDocument":{"uri":%q,"languageId":"yaml","version":1,"text":%q}}`, uri, text))
	return s.await(func(m message) bool { return m.Params.URI == uri }).Params.Diagnostics
}

// complete returns what the server offers at the end of a text.
func (s *server) complete(name, text string) []offer {
	s.open(name, text)
	params := fmt.Sprintf(`{"textDocument":{"uri":%q},"position":{"line":%d,"character":%d}}`,
		"file://"+name, strings.Count(text, "\n"), len(text)-strings.LastIndex(text, "\n")-1)
	return s.ask("textDocument/completion", params).Result.Items
}
