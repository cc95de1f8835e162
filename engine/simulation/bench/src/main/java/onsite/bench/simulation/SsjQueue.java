package onsite.bench.simulation;

import java.util.ArrayDeque;
import umontreal.ssj.randvar.ExponentialGen;
import umontreal.ssj.rng.MRG32k3a;
import umontreal.ssj.simevents.Event;
import umontreal.ssj.simevents.Simulator;

/// M/M/1 as in SSJ's examples, with reused event objects.
final class SsjQueue {
    private final Simulator simulator = new Simulator();
    private final ExponentialGen pause;
    private final ExponentialGen service;
    private final ArrayDeque<Double> waiting = new ArrayDeque<>();
    private boolean busy;
    private long served;
    private double waitSeconds;

    SsjQueue(double load) {
        pause = new ExponentialGen(new MRG32k3a(), load);
        service = new ExponentialGen(new MRG32k3a(), 1);
    }

    double meanWait(long requests) {
        var departure = new Event(simulator) {
            @Override
            public void actions() {
                busy = !waiting.isEmpty();
                if (busy) {
                    start(waiting.remove(), this);
                }
            }
        };
        var arrival = new Event(simulator) {
            @Override
            public void actions() {
                schedule(pause.nextDouble());
                if (busy) {
                    waiting.add(simulator.time());
                } else {
                    busy = true;
                    start(simulator.time(), departure);
                }
                if (served >= requests) {
                    simulator.stop();
                }
            }
        };
        simulator.init();
        arrival.schedule(pause.nextDouble());
        simulator.start();
        return waitSeconds / served;
    }

    private void start(double arrived, Event departure) {
        served++;
        waitSeconds += simulator.time() - arrived;
        departure.schedule(service.nextDouble());
    }
}
