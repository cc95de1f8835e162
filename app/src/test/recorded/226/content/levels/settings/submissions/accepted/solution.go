package solution

import (
	"fmt"
	"sort"
)

type transaction struct {
	values   map[string]string // a whole copy of the settings
	original map[string]string // for each written key, its value when the transaction began
}

type sessionState struct {
	open      []transaction   // outermost first
	overtaken map[string]bool // keys with a permanent write since the outermost one began
}

type Settings struct {
	permanent map[string]string
	sessions  map[string]*sessionState
	current   *sessionState
}

func NewSettings() *Settings {
	s := &Settings{permanent: map[string]string{}, sessions: map[string]*sessionState{}}
	s.SwitchTo("MAIN")
	return s
}

func (s *Settings) Assign(key string, value string) string {
	old := s.Lookup(key)
	s.write(key, value)
	return old
}

func (s *Settings) Lookup(key string) string {
	return s.visible()[key]
}

func (s *Settings) Unset(key string) bool {
	if s.Lookup(key) == "" {
		return false
	}
	s.write(key, "")
	return true
}

func (s *Settings) CountWith(value string) int {
	return len(s.keysByValue()[value])
}

func (s *Settings) CommonValues(limit int) []string {
	keys := s.keysByValue()
	values := sortedKeys(keys)
	sort.SliceStable(values, func(i, j int) bool { return len(keys[values[i]]) > len(keys[values[j]]) })
	common := []string{}
	for i := 0; i < len(values) && i < limit; i++ {
		common = append(common, fmt.Sprintf("%s:%d", values[i], len(keys[values[i]])))
	}
	return common
}

func (s *Settings) ReplaceValue(value string, replacement string) int {
	keys := s.keysByValue()[value]
	for _, key := range keys {
		s.write(key, replacement)
	}
	return len(keys)
}

func (s *Settings) Begin() int {
	if s.depth() == 0 {
		s.current.overtaken = map[string]bool{}
	}
	t := transaction{map[string]string{}, map[string]string{}}
	for key, value := range s.visible() {
		t.values[key] = value
	}
	s.current.open = append(s.current.open, t)
	return s.depth()
}

func (s *Settings) Commit() bool {
	if s.depth() == 0 {
		return false
	}
	ended := s.innermost()
	fails := s.depth() == 1 && len(s.Conflicts()) > 0
	s.Rollback()
	if fails {
		return false
	}
	for key := range ended.original {
		s.write(key, ended.values[key])
	}
	return true
}

func (s *Settings) Rollback() bool {
	if s.depth() == 0 {
		return false
	}
	s.current.open = s.current.open[:s.depth()-1]
	return true
}

func (s *Settings) ChangedKeys() []string {
	changed := map[string]bool{}
	if s.depth() > 0 {
		for key, old := range s.innermost().original {
			if old != s.Lookup(key) {
				changed[key] = true
			}
		}
	}
	return sortedKeys(changed)
}

func (s *Settings) SwitchTo(session string) int {
	if s.sessions[session] == nil {
		s.sessions[session] = &sessionState{overtaken: map[string]bool{}}
	}
	s.current = s.sessions[session]
	return s.depth()
}

func (s *Settings) Conflicts() []string {
	conflicts := map[string]bool{}
	for _, t := range s.current.open {
		for key := range t.original {
			if s.current.overtaken[key] {
				conflicts[key] = true
			}
		}
	}
	return sortedKeys(conflicts)
}

// write sets a key, or removes it if the value is empty.
func (s *Settings) write(key, value string) {
	if s.depth() == 0 {
		for _, session := range s.sessions {
			session.overtaken[key] = true
		}
	} else if _, written := s.innermost().original[key]; !written {
		s.innermost().original[key] = s.Lookup(key)
	}
	if value == "" {
		delete(s.visible(), key)
	} else {
		s.visible()[key] = value
	}
}

func (s *Settings) depth() int {
	return len(s.current.open)
}

func (s *Settings) innermost() transaction {
	return s.current.open[s.depth()-1]
}

func (s *Settings) visible() map[string]string {
	if s.depth() == 0 {
		return s.permanent
	}
	return s.innermost().values
}

func (s *Settings) keysByValue() map[string][]string {
	keys := map[string][]string{}
	for key, value := range s.visible() {
		keys[value] = append(keys[value], key)
	}
	return keys
}

func sortedKeys[V any](m map[string]V) []string {
	keys := []string{}
	for key := range m {
		keys = append(keys, key)
	}
	sort.Strings(keys)
	return keys
}
