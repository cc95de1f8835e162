package main

type SmartHome struct {
	devices      map[string]Device
	somebodyHome bool
}

var _ Home = (*SmartHome)(nil)

func NewSmartHome() *SmartHome {
	return &SmartHome{devices: map[string]Device{}}
}

func (h *SmartHome) Add(name string, kind Kind) {
	h.devices[name] = NewDevice(kind)
}

func (h *SmartHome) EveryoneLeaves() {
	h.somebodyHome = false
	each(h.devices, (*Lamp).TurnOff)
	each(h.devices, func(heater *Heater) { heater.HeatTo(16) })
	each(h.devices, (*Lock).Close)
}

func (h *SmartHome) SomebodyComesHome() {
	h.somebodyHome = true
	each(h.devices, func(heater *Heater) { heater.HeatTo(21) })
	each(h.devices, (*Lock).Open)
}

func (h *SmartHome) SunSets() {
	if h.somebodyHome {
		each(h.devices, (*Lamp).TurnOn)
	}
}

func (h *SmartHome) SunRises() {
	each(h.devices, (*Lamp).TurnOff)
}

func (h *SmartHome) State(name string) string {
	return h.devices[name].State()
}

// each calls action for every device of type D.
func each[D Device](devices map[string]Device, action func(D)) {
	for _, device := range devices {
		if match, ok := device.(D); ok {
			action(match)
		}
	}
}
