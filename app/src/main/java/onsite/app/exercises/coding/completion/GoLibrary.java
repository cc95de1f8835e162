package onsite.app.exercises.coding.completion;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import onsite.runner.go.GoDeclaration;
import onsite.runner.go.GoStandardPackage;

/// Lists the standard packages that the judge imports by itself, and their members, from Go's sources.
final class GoLibrary {
    private GoLibrary() {}

    static List<LibraryMember> members(Path root) throws IOException {
        var members = new ArrayList<LibraryMember>();
        for (GoStandardPackage each : packages(root)) {
            String module = each.name();
            members.add(new LibraryMember(ProvidedNames.OWNER, module, "", ""));
            each.declarations().forEach(declaration -> members.add(member(module, declaration)));
        }
        return members;
    }

    private static List<GoStandardPackage> packages(Path root) throws IOException {
        try {
            return GoStandardPackage.provided(root);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Go's packages weren't listed");
        }
    }

    private static LibraryMember member(String module, GoDeclaration declaration) {
        String returns = declaration.type();
        return new LibraryMember(
                declaration.owner().isEmpty() ? module : module + "." + declaration.owner() + "#",
                declaration.name(),
                declaration.parameters(),
                returns.matches("[A-Z]\\w*") ? module + "." + returns : returns);
    }
}
