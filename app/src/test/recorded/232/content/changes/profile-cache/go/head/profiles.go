package main

import (
	"container/list"
	"errors"
	"sort"
)

var ErrUnknownUser = errors.New("unknown user")

type Profile struct {
	City      string
	Followers int
}

type follow struct{ follower, target string }

type Service struct {
	Loads int
	// The maps stand in for database tables.
	cities  map[string]string
	follows map[follow]bool
	cache   *ProfileCache
}

func NewService() *Service {
	s := &Service{cities: map[string]string{}, follows: map[follow]bool{}}
	s.cache = &ProfileCache{load: s.load, entries: map[string]*list.Element{}}
	return s
}

func (s *Service) Get(user string) (Profile, error) {
	return s.cache.Get(user)
}

func (s *Service) load(user string) (Profile, error) {
	if s.cities[user] == "" {
		return Profile{}, ErrUnknownUser
	}
	s.Loads++
	profile := Profile{City: s.cities[user]}
	for f := range s.follows {
		if f.target == user {
			profile.Followers++
		}
	}
	return profile, nil
}

func (s *Service) Create(user, city string) error {
	if s.cities[user] != "" {
		return errors.New("handle is taken")
	}
	s.cities[user] = city
	return nil
}

func (s *Service) Move(user, city string) error {
	if s.cities[user] == "" {
		return ErrUnknownUser
	}
	s.cities[user] = city
	s.cache.Invalidate(user)
	return nil
}

func (s *Service) SetFollowing(user, target string, following bool) error {
	if s.cities[user] == "" || s.cities[target] == "" {
		return ErrUnknownUser
	}
	if user == target {
		return errors.New("can't follow yourself")
	}
	if following {
		s.follows[follow{user, target}] = true
	} else {
		delete(s.follows, follow{user, target})
	}
	s.cache.Invalidate(target)
	return nil
}

func (s *Service) Delete(user string) error {
	if s.cities[user] == "" {
		return ErrUnknownUser
	}
	delete(s.cities, user)
	for f := range s.follows {
		if f.follower == user || f.target == user {
			delete(s.follows, f)
		}
	}
	s.cache.Invalidate(user)
	return nil
}

func (s *Service) Following(user string) ([]string, error) {
	if s.cities[user] == "" {
		return nil, ErrUnknownUser
	}
	var targets []string
	for f := range s.follows {
		if f.follower == user {
			targets = append(targets, f.target)
		}
	}
	sort.Strings(targets)
	return targets, nil
}
