package main

type SmartHome struct {
	devices      map[string]Device
	somebodyHome bool
}

var _ Home = (*SmartHome)(nil)

func NewSmartHome() *SmartHome {
	return &SmartHome{devices: map[string]Device{}, somebodyHome: true}
}

func (h *SmartHome) Add(name string, kind Kind) {
	switch kind {
	case KindLamp:
		h.devices[name] = &Lamp{}
	case KindHeater:
		h.devices[name] = &Heater{degrees: 21}
	default:
		h.devices[name] = &Lock{}
	}
}

func (h *SmartHome) EveryoneLeaves() {
	h.somebodyHome = false
	for _, device := range h.devices {
		device.TurnOff()
		device.HeatTo(16)
		device.Close()
	}
}

func (h *SmartHome) SomebodyComesHome() {
	h.somebodyHome = true
	for _, device := range h.devices {
		device.HeatTo(21)
		device.Open()
	}
}

func (h *SmartHome) SunSets() {
	for _, device := range h.devices {
		if h.somebodyHome {
			device.TurnOn()
		}
	}
}

func (h *SmartHome) SunRises() {
	for _, device := range h.devices {
		device.TurnOff()
	}
}

func (h *SmartHome) State(name string) string {
	return h.devices[name].State()
}
