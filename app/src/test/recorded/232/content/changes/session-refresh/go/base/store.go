package main

const (
	idleSeconds     = 600
	lifetimeSeconds = 1800
)

type Session struct {
	User        string
	Token       string
	CreatedAt   int64
	RefreshedAt int64
}

func (s *Session) Expired(now int64) bool {
	return now >= s.RefreshedAt+idleSeconds || now >= s.CreatedAt+lifetimeSeconds
}

// SessionStore indexes sessions by token.
type SessionStore map[string]*Session

func (s SessionStore) Create(user, token string, now int64) {
	s[token] = &Session{User: user, Token: token, CreatedAt: now, RefreshedAt: now}
}

func (s SessionStore) All() []*Session {
	var sessions []*Session
	for _, session := range s {
		sessions = append(sessions, session)
	}
	return sessions
}

func (s SessionStore) Delete(session *Session) {
	delete(s, session.Token)
}
