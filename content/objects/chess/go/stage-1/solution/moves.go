package main

type Step struct {
	files, ranks int
}

// Moves is how a kind of piece moves. A sliding piece can repeat its step.
type Moves struct {
	steps  []Step
	slides bool
}

var movesByKind = map[Kind]Moves{
	KindKing:   {steps: rotations(Step{1, 0}, Step{1, 1})},
	KindRook:   {steps: rotations(Step{1, 0}), slides: true},
	KindBishop: {steps: rotations(Step{1, 1}), slides: true},
}

// rotations returns each step in all four directions.
func rotations(steps ...Step) []Step {
	var all []Step
	for _, step := range steps {
		for i := 0; i < 4; i++ {
			all = append(all, step)
			step = Step{-step.ranks, step.files}
		}
	}
	return all
}
