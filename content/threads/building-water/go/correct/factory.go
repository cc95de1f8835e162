// A goroutine collects three atoms and bonds them. Don't ship it: that goroutine leaks.
package kata

type atom struct {
	bond func()
	done chan struct{}
}

type Water struct {
	hydrogen, oxygen chan atom
}

func NewWater() *Water {
	w := &Water{make(chan atom), make(chan atom)}
	go func() {
		for {
			molecule := []atom{<-w.hydrogen, <-w.hydrogen, <-w.oxygen}
			for _, each := range molecule {
				each.bond()
				close(each.done)
			}
		}
	}()
	return w
}

func add(atoms chan<- atom, bond func()) {
	a := atom{bond, make(chan struct{})}
	atoms <- a
	<-a.done
}

func (w *Water) Hydrogen(bond func()) { add(w.hydrogen, bond) }
func (w *Water) Oxygen(bond func())   { add(w.oxygen, bond) }
