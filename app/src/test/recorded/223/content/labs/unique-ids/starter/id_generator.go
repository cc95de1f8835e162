package main

type IdGenerator struct {
	world *World
}

// NewIdGenerator runs when the server starts, and again after each crash.
func NewIdGenerator(world *World) *IdGenerator {
	return &IdGenerator{world: world}
}

// NewID is called when somebody needs an ID. Call g.world.Reply(client, id).
func (g *IdGenerator) NewID(client string) {}
