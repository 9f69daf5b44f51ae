package calls

import "regexp"

// This file passes the proxy of the user to the container.

// proxyVariables are those that Image Customizer, package managers and curl read.
var proxyVariables = []string{
	"HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY", "NO_PROXY", "http_proxy", "https_proxy", "all_proxy", "no_proxy",
}

// proxyFlags returns the flags of an engine for the proxy variables, as text for a shell. They have only names, because
// a value may have a password.
//
// Docker must not get the name of a variable that it cannot see, because it then also drops the proxy of its own
// config.json. So the shell leaves out those that are not set.
func (p *Planner) proxyFlags() []string {
	if p.program.engine == "docker" && resetsEnvironment(p.options.Program) {
		return nil
	}
	flags := make([]string, len(proxyVariables))
	for i, name := range proxyVariables {
		flags[i] = "${" + name + ":+-e " + name + "}"
	}
	return flags
}

// resetsEnvironment reports whether command starts with a sudo that is not told to keep any variables.
func resetsEnvironment(command string) bool {
	return startsWithSudo(command) && !regexp.MustCompile(`\s(-\w*E|--preserve-env)`).MatchString(command)
}

// HiddenBySudo returns the names of the proxy variables that sudo may keep from the program of l.
func HiddenBySudo(l *List) []string {
	if resetsEnvironment(l.options.Program) {
		return proxyVariables
	}
	return nil
}
