package onsite.app.platform.setup;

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

    /// Ollama on the candidate's computer.
    String ollamaAddress() {
        return "http://" + (isContainer() ? "host.docker.internal" : "localhost") + ":11434/v1";
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name)).filter(value -> !value.isEmpty());
    }
}
