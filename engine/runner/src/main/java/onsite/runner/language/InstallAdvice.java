package onsite.runner.language;

import java.util.List;
import java.util.function.Predicate;
import onsite.runner.sandbox.ExecutableFinder;

/// Says how to install a toolchain with this machine's package manager.
public enum InstallAdvice {
    PYTHON("python3", "python3", "python", "python"),
    GO("golang-go", "golang", "go", "go"),
    C("gcc", "gcc", "gcc", "gcc"),
    CPP("g++", "gcc-c++", "gcc", "gcc"),
    NODE("nodejs", "nodejs", "nodejs", "node");

    private static final List<String> COMMANDS = List.of("apt-get install", "dnf install", "pacman -S", "brew install");

    /// Its package's name for each of the commands.
    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> packages;

    InstallAdvice(String... packages) {
        this.packages = List.of(packages);
    }

    /// @param what such as `Go 1.19 or newer`
    public String install(String what) {
        return install(what, program -> ExecutableFinder.find(program).isPresent());
    }

    public String install(String what, Predicate<String> isInstalled) {
        for (int i = 0; i < COMMANDS.size(); i++) {
            if (isInstalled.test(COMMANDS.get(i).split(" ")[0])) {
                return "install " + what + ", such as: " + COMMANDS.get(i) + " " + packages.get(i);
            }
        }
        return "install " + what;
    }
}
