package onsite.app.admin.setup;

import java.util.Map;
import java.util.Optional;

/// Where the server runs, which decides how it and the candidate's other programs reach each other.
record HostEnvironment(Map<String, String> variables) {
    static HostEnvironment current() {
        return new HostEnvironment(System.getenv());
    }

    boolean isContainer() {
        return "yes".equals(variables.get("ONSITE_IN_CONTAINER"));
    }

    Optional<String> wslDistribution() {
        return variable("WSL_DISTRO_NAME");
    }

    /// In a clone, the JDK that the launcher found.
    Optional<String> javaHome() {
        return variable("JAVA_HOME");
    }

    /// The candidate's computer, as Onsite reaches it.
    String ownComputer() {
        return isContainer() ? "host.docker.internal" : "localhost";
    }

    /// Why a server on the candidate's computer may be out of reach, as sentences; may be empty.
    String localServerAdvice() {
        if (wslDistribution().isPresent()) {
            return "In WSL, localhost only reaches Windows with mirrored networking. Otherwise, expose the server to the network, and enter it under Another server, with the address that “ip route show default” prints, such as http://172.30.96.1:11434/v1.";
        }
        return isContainer() ? "Onsite runs in a container, so the server has to listen on more than localhost." : "";
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name)).filter(value -> !value.isEmpty());
    }
}
