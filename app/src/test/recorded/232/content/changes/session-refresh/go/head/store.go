package main

const (
	idleSeconds     = 600
	lifetimeSeconds = 1800
)

type Session struct {
	User        string
	Tokens      []string // Oldest first.
	CreatedAt   int64
	RefreshedAt int64
}

func (s *Session) CurrentToken() string {
	return s.Tokens[len(s.Tokens)-1]
}

func (s *Session) IsPreviousToken(token string) bool {
	return len(s.Tokens) > 1 && s.Tokens[len(s.Tokens)-2] == token
}

func (s *Session) Expired(now int64) bool {
	return now >= s.RefreshedAt+idleSeconds || now >= s.CreatedAt+lifetimeSeconds
}

// SessionStore indexes sessions by token.
type SessionStore map[string]*Session

func (s SessionStore) Create(user, token string, now int64) {
	s.AddToken(&Session{User: user, CreatedAt: now, RefreshedAt: now}, token)
}

func (s SessionStore) AddToken(session *Session, token string) {
	session.Tokens = append(session.Tokens, token)
	s[token] = session
}

func (s SessionStore) All() []*Session {
	var sessions []*Session
	for token, session := range s {
		if token == session.CurrentToken() {
			sessions = append(sessions, session)
		}
	}
	return sessions
}

func (s SessionStore) Delete(session *Session) {
	for _, token := range session.Tokens {
		delete(s, token)
	}
}
