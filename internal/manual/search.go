package manual

import (
	"regexp"
	"slices"
)

// Titled returns the names of the topics that have word in their name or title.
func (m Manual) Titled(word string) (names []string) {
	for _, topic := range m {
		if countWord(topic.Name+" "+topic.Title, word) > 0 {
			names = append(names, topic.Name)
		}
	}
	return names
}

// Mentioning returns the names of the topics whose text has word, with the most mentions first. It leaves out the list
// of errors, which mentions nearly everything.
func (m Manual) Mentioning(word string) (names []string) {
	counts := map[string]int{}
	for _, topic := range m {
		counts[topic.Name] = countWord(read(topic.page), word)
		if counts[topic.Name] > 0 && topic.page != errorsPage {
			names = append(names, topic.Name)
		}
	}
	slices.SortStableFunc(names, func(a, b string) int { return counts[b] - counts[a] })
	return names
}

// countWord returns how often text has word or its plural, in upper or lower case.
func countWord(text, word string) int {
	pattern, err := regexp.Compile(`(?i)(^|\W)` + regexp.QuoteMeta(word) + `s?(\W|$)`)
	if err != nil || word == "" { // the error is for invalid UTF-8
		return 0
	}
	return len(pattern.FindAllStringIndex(text, -1))
}
