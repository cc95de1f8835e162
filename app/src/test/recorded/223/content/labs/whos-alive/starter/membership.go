package main

type Membership struct {
	world *World
}

func NewMembership(world *World) *Membership {
	return &Membership{world}
}

// ListMembers is called when somebody asks which servers are up.
// Call m.world.Reply(client, names) with a slice of strings.
func (m *Membership) ListMembers(client string) {}
