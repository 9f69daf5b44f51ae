package ic

import (
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// This file reads the log of Image Customizer.

// logEntry is one message of a log. Its text may have several lines.
type logEntry struct {
	level logLevel
	text  string
}

// logLevel is the first four letters of a level, as the console shows them.
type logLevel string

const (
	levelInfo    logLevel = "INFO"
	levelWarning logLevel = "WARN"
	levelFatal   logLevel = "FATA"
)

// parseLog returns the entries of a log without colors. It reads the formats of the console, of `--log-file` and of
// `--log-format json`. Only on the console can an entry continue on the next line.
func parseLog(log string) (entries []logEntry) {
	console := regexp.MustCompile(`^([A-Z]{4})\[\d+\](?:\[\w+\])? ?(.*)`)
	keyed := regexp.MustCompile(`^(?:time="[^"]*" )?level=(\w{4})\w*(?: msg=(.*))?`)
	// An error about the flags has no level, and neither has any error of an old version.
	unleveled := regexp.MustCompile(`^(?:` + Program + `: error: (.*)|[\d/: ]*(image \w+ failed:))$`)
	canContinue := false
	add := func(level, text string, isConsole bool) {
		entries = append(entries, logEntry{logLevel(strings.ToUpper(level[:4])), text})
		canContinue = isConsole && entries[len(entries)-1].level == levelFatal
	}
	for line := range strings.SplitSeq(log, "\n") {
		var object struct {
			Level string `json:"level"`
			Text  string `json:"msg"`
		}
		if m := keyed.FindStringSubmatch(line); m != nil {
			add(m[1], unquoted(m[2]), false)
		} else if m := console.FindStringSubmatch(line); m != nil {
			add(m[1], m[2], true)
		} else if m := unleveled.FindStringSubmatch(line); m != nil {
			add(string(levelFatal), m[1]+m[2], true)
		} else if json.Unmarshal([]byte(line), &object) == nil && len(object.Level) >= 4 {
			add(object.Level, object.Text, false)
		} else if canContinue {
			const longestError = 1 << 16 // the rest is the output of a wrapper
			entries[len(entries)-1].text += "\n" + line
			canContinue = len(entries[len(entries)-1].text) < longestError
		}
	}
	return entries
}

func unquoted(value string) string {
	if text, err := strconv.Unquote(value); err == nil {
		return text
	}
	return value
}

// finalError returns the error with which Image Customizer has ended, or nil. If a program has failed, exit says how,
// as in `exit status 3`, and is not a line of the error. What a wrapper prints afterwards is left out.
func finalError(entries []logEntry) (chain Refusal, exit string) {
	for _, e := range slices.Backward(entries) {
		if e.level != levelFatal {
			continue
		}
		lines := strings.Split(e.text, "\n")
		if i := slices.IndexFunc(lines, regexp.MustCompile(`^(exit status \d+|signal: .*)$`).MatchString); i > 0 {
			return withoutBlankLines(lines[:i]), lines[i]
		}
		wrapsNext := regexp.MustCompile(`:$|^failed to [^:]*$`).MatchString // the code for ISO and PXE omits the colon
		end := 1
		for end < len(lines) && (wrapsNext(lines[end-1]) || strings.HasPrefix(lines[end], " ")) {
			end++
		}
		return withoutBlankLines(lines[:end]), ""
	}
	return nil, ""
}

// withoutBlankLines also removes the spaces at the ends of the other lines.
func withoutBlankLines(lines []string) (kept []string) {
	for _, line := range lines {
		if line = strings.TrimRight(line, " \t\r"); line != "" {
			kept = append(kept, line)
		}
	}
	return kept
}

// programRun is a program that Image Customizer has started, with what it has printed.
type programRun struct {
	name   string
	output []string
}

// programRuns returns the programs in a log at debug level. The log does not mark the end of their output, so that is
// taken to be the next step of the build, or the first message of the cleanup after a failure.
func programRuns(entries []logEntry) (runs []programRun) {
	start := regexp.MustCompile(`^Executing: \[([^ \]]+)`)
	cleanup := regexp.MustCompile(`^((Asynchronously u|U)nmounting \(|Detaching Loopback |Exiting Chroot)`)
	isRunning := false
	for i, e := range entries {
		// A script may well print the first message of this check too, but not the second.
		checksSpace := i+1 < len(entries) && e.text == "Checking disk space" &&
			strings.HasPrefix(entries[i+1].text, "Disk space ")
		switch m := start.FindStringSubmatch(e.text); {
		case m != nil:
			runs = append(runs, programRun{name: m[1]})
			isRunning = true
		case e.level == levelInfo, e.level == levelFatal, checksSpace, cleanup.MatchString(e.text):
			isRunning = false
		case isRunning:
			run := &runs[len(runs)-1]
			run.output = append(run.output, withoutBlankLines([]string{e.text})...)
		}
	}
	return runs
}

// cleanupPrograms are those that Image Customizer still starts after a failure.
var cleanupPrograms = []string{"lsof", "losetup", "udevadm", "dpkg-divert", "veritysetup"}

// failedRun returns the program that has caused an error. lastLine is the last line of that error, which is a line of
// the program unless that has printed nothing to its standard error.
func failedRun(runs []programRun, lastLine string) programRun {
	for _, run := range slices.Backward(runs) {
		if slices.Contains(run.output, lastLine) || !slices.Contains(cleanupPrograms, run.name) {
			return run
		}
	}
	return programRun{}
}

// lastWarnings returns the warnings since the start of the last step of a build.
func lastWarnings(entries []logEntry) (warnings []string) {
	for _, e := range entries {
		if e.level == levelInfo {
			warnings = nil
		}
		if e.level == levelWarning {
			warnings = append(warnings, e.text)
		}
	}
	return withoutBlankLines(warnings)
}
