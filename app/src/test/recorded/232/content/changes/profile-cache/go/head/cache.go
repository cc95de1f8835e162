package main

import "container/list"

const cacheCapacity = 3

type cacheEntry struct {
	user    string
	profile Profile
}

// ProfileCache is a read-through cache that evicts the least recently read profile.
type ProfileCache struct {
	load    func(user string) (Profile, error)
	entries map[string]*list.Element
	recent  list.List // most recently read first
}

func (c *ProfileCache) Get(user string) (Profile, error) {
	if element, ok := c.entries[user]; ok {
		c.recent.MoveToFront(element)
		return element.Value.(cacheEntry).profile, nil
	}
	profile, err := c.load(user)
	if err != nil {
		return Profile{}, err
	}
	c.entries[user] = c.recent.PushFront(cacheEntry{user, profile})
	if c.recent.Len() > cacheCapacity {
		c.Invalidate(c.recent.Back().Value.(cacheEntry).user)
	}
	return profile, nil
}

func (c *ProfileCache) Invalidate(user string) {
	if element, ok := c.entries[user]; ok {
		c.recent.Remove(element)
		delete(c.entries, user)
	}
}
