package onsite.app.interview.friend;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.RequestGuard;
import onsite.app.platform.web.RouteTable;
import onsite.app.platform.web.WebServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Exposes individual rounds of a single-user server to the local network. Each gets a second listener on one address,
/// which serves only the friend's routes. Nothing is exposed after a restart. Thread-safe.
public final class LocalNetworkSharing implements AutoCloseable {
    /// The environment variable that overrides the detected addresses, for example with a VPN's.
    public static final String VARIABLE = "ONSITE_LOCAL_NETWORK";

    private static final Logger log = LoggerFactory.getLogger(LocalNetworkSharing.class);
    private static final Duration CHECK = Duration.ofSeconds(10);
    private static final int PORTS_TRIED = 20;

    private final Optional<String> chosen;
    private final Map<SessionId, Listener> doors = new ConcurrentHashMap<>();

    /// @param name of the network interface
    public record Choice(String address, String name) {}

    private record Listener(WebServer web, BooleanSupplier due) {}

    public LocalNetworkSharing(Map<String, String> environment) {
        this.chosen = Optional.ofNullable(environment.get(VARIABLE)).filter(it -> !it.isBlank());
    }

    /// This computer's private IPv4 addresses, those of containers last. Detection never returns a public address.
    List<Choice> choices() {
        if (chosen.isPresent()) {
            return List.of(new Choice(chosen.get().strip(), VARIABLE));
        }
        List<Choice> choices = new ArrayList<>();
        try {
            for (NetworkInterface each : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                if (each.isUp()) {
                    each.inetAddresses()
                            .filter(it -> it instanceof Inet4Address && it.isSiteLocalAddress())
                            .forEach(it -> choices.add(new Choice(it.getHostAddress(), each.getName())));
                }
            }
        } catch (SocketException e) {
            log.debug("this computer lists no networks", e);
        }
        choices.sort(Comparator.comparing((Choice it) -> it.name().matches("(docker|br|vir|v[em]).*"))
                .thenComparing(Choice::name));
        return List.copyOf(choices);
    }

    /// Starts a round's listener, unless it's already open.
    ///
    /// @param port the first to try. It's the same after a restart, so that the friend's page can reconnect
    /// @param due whether it's time to close
    synchronized void open(SessionId round, String address, int port, RouteTable site, BooleanSupplier due) {
        if (choices().stream().noneMatch(choice -> choice.address().equals(address))) {
            throw Refusals.invalid(
                    "No such network", "This computer doesn't have that address in a local network. Reload the page.");
        }
        if (address(round).isEmpty()) {
            var listener = new Listener(listen(address, port, site), due);
            doors.put(round, listener);
            Thread.ofVirtual().name("local-network").start(() -> watch(round, listener));
        }
    }

    private static WebServer listen(String address, int first, RouteTable site) {
        for (int port = first; port < Math.min(first + PORTS_TRIED, 1 << 16); port++) {
            var guard = new RequestGuard(new SecureRandom(), Optional.of(URI.create("http://" + address + ":" + port)));
            try {
                return WebServer.startForGroup(address, port, site, Optional.empty(), guard, new SimpleMeterRegistry());
            } catch (WebServer.PortInUse e) {
                log.debug("trying the next port", e);
            }
        }
        throw Refusals.unavailable(
                "Can't open the round",
                "Onsite couldn't find a free port on " + address + ", starting at " + first + ".");
    }

    private void watch(SessionId round, Listener listener) {
        try {
            while (listener.equals(doors.get(round))) {
                Thread.sleep(CHECK);
                closeIfDue(round);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void closeIfDue(SessionId round) {
        Listener listener = doors.get(round);
        try {
            if (listener != null && listener.due().getAsBoolean()) {
                close(round);
            }
        } catch (RuntimeException e) {
            log.warn("closed a round to the local network: {}", e.getMessage());
            close(round);
        }
    }

    /// Such as `http://192.168.1.20:7071`; empty if the round isn't open.
    Optional<String> address(SessionId round) {
        closeIfDue(round);
        return Optional.ofNullable(doors.get(round))
                .map(listener -> listener.web().address());
    }

    synchronized void close(SessionId round) {
        Optional.ofNullable(doors.remove(round))
                .ifPresent(listener -> listener.web().close());
    }

    @Override
    public void close() {
        List.copyOf(doors.keySet()).forEach(this::close);
    }
}
