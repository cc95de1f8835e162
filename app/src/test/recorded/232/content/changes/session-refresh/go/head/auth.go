package main

import "errors"

const retryWindowSeconds = 10

type AuthService struct {
	newToken func() string
	store    SessionStore
	now      int64
}

func NewAuthService(newToken func() string) *AuthService {
	return &AuthService{newToken: newToken, store: SessionStore{}}
}

func (a *AuthService) Advance(seconds int64) {
	a.now += seconds
}

func (a *AuthService) Login(user string) string {
	token := a.newToken()
	a.store.Create(user, token, a.now)
	return token
}

func (a *AuthService) Refresh(token string) (string, error) {
	session, err := a.liveSession(token)
	if err != nil {
		return "", err
	}
	if a.isRetry(session, token) {
		return session.CurrentToken(), nil
	}
	if token != session.CurrentToken() {
		a.store.Delete(session)
		return "", errors.New("token reused, session ended")
	}
	a.store.AddToken(session, a.newToken())
	session.RefreshedAt = a.now
	return session.CurrentToken(), nil
}

func (a *AuthService) Logout(token string) error {
	session, err := a.liveSession(token)
	if err != nil {
		return err
	}
	a.store.Delete(session)
	return nil
}

func (a *AuthService) CountSessions(user string) int {
	count := 0
	for _, session := range a.store.All() {
		if session.User == user && !session.Expired(a.now) {
			count++
		}
	}
	return count
}

func (a *AuthService) Purge() int {
	count := 0
	for _, session := range a.store.All() {
		if session.Expired(a.now) {
			a.store.Delete(session)
			count++
		}
	}
	return count
}

func (a *AuthService) isRetry(session *Session, token string) bool {
	return session.IsPreviousToken(token) && a.now-session.RefreshedAt < retryWindowSeconds
}

func (a *AuthService) liveSession(token string) (*Session, error) {
	session, ok := a.store[token]
	if !ok || session.Expired(a.now) {
		return nil, errors.New("invalid token")
	}
	return session, nil
}
