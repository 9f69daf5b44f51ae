package engine_test

import (
	"context"
	"fmt"
	"log"

	"tailor/render/engine"
)

// This renders one image of a workspace. Without the mode, it would write the configs below out/.
func ExampleRender() {
	options := engine.Options{
		Workspace: engine.Word("../../testdata/examples/appliance"),
		Names:     engine.Words("recovery"),
	}
	result, problems := engine.Render(context.Background(), options, engine.RenderOptions{Mode: engine.InMemory})
	if problems.Err() != nil {
		log.Fatal(problems)
	}
	for _, config := range result.Configs {
		fmt.Println(config.Path, config.Cell.Arch, len(config.Text) > 0)
	}
	// Output:
	// recovery/recovery_usb_amd64_iso.yaml amd64 true
	// recovery/recovery_network_amd64_pxe-tar.yaml amd64 true
}

// This asks which layers set the host name of a cell.
func ExampleExplain() {
	options := engine.Options{
		Workspace: engine.Word("../../testdata/examples/appliance"),
		Cells:     engine.Words("gateway_pro_arm64_beta_cosi"),
	}
	e, problems := engine.Explain(context.Background(), options, engine.ExplainOptions{Path: engine.Word("os.hostname")})
	if problems.Err() != nil {
		log.Fatal(problems)
	}
	for _, event := range e.Story(e.Renderings[0]).Events {
		fmt.Println(event.Reason+":", event.Did)
	}
	// Output:
	// base: sets `gateway`
	// edition=pro: `$set` `gateway-pro`, overriding `gateway`
}
