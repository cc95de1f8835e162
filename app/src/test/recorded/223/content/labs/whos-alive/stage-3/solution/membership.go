package main

import "maps"

const timeout = 2000 // leaves time for a hiccup, and for news to spread

const beatsPerLife = 1_000_000_000_000 // enough for 3,000 years

type Membership struct {
	world *World
	beat  int            // the number of our own latest heartbeat
	beats map[string]int // the highest that we know of the others
	heard map[string]int // when it last rose, by our own clock
}

func NewMembership(world *World) *Membership {
	m := &Membership{world: world, beats: map[string]int{}, heard: map[string]int{}}
	world.Disk.Append("starts", "+")
	world.Disk.Sync()
	// Our heartbeats begin above all those that we sent before a crash.
	m.beat = len(world.Disk.Read("starts")) * beatsPerLife
	for _, other := range world.Others {
		m.heard[other] = world.Now
	}
	world.After(100, "gossip")
	return m
}

func (m *Membership) ListMembers(client string) {
	alive := []string{m.world.Me}
	for _, other := range m.world.Others {
		if m.world.Now-m.heard[other] < timeout {
			alive = append(alive, other)
		}
	}
	m.world.Reply(client, alive)
}

func (m *Membership) Gossip() {
	m.beat++
	news := maps.Clone(m.beats)
	news[m.world.Me] = m.beat
	others := m.world.Others
	for range 2 {
		m.world.Send(others[m.world.Random(len(others))], "merge", news)
	}
	m.world.After(100, "gossip")
}

func (m *Membership) Merge(sender string, theirs map[string]int) {
	for _, other := range m.world.Others {
		if theirs[other] > m.beats[other] { // anything else is an echo
			m.beats[other] = theirs[other]
			m.heard[other] = m.world.Now
		}
	}
}
