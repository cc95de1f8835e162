package main

const timeout = 2000 // well above a hiccup, and well below the four seconds

type Membership struct {
	world *World
	heard map[string]int // when, by our own clock
}

func NewMembership(world *World) *Membership {
	m := &Membership{world, map[string]int{}}
	for _, other := range world.Others {
		m.heard[other] = world.Now
	}
	m.Beat()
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

func (m *Membership) Beat() {
	for _, other := range m.world.Others {
		m.world.Send(other, "heartbeat")
	}
	m.world.After(200, "beat")
}

func (m *Membership) Heartbeat(sender string) {
	m.heard[sender] = m.world.Now
}
