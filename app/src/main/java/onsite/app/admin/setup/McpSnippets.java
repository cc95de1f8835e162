package onsite.app.admin.setup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The lines that connect the common apps to `onsite mcp`.
///
/// @param command the program and its arguments, for an app in the candidate's terminal
/// @param desktopCommand the same for a desktop app, which runs outside WSL
/// @param note what the lines assume; may be empty
public record McpSnippets(List<String> command, List<String> desktopCommand, String note) {
    /// @param where how to use the text
    public record Snippet(String app, String where, String text) {}

    /// An app doesn't inherit the environment of the server, so the command names the data folder and the JDK.
    static McpSnippets of(String launcher, Path home, HostEnvironment host) {
        if (host.isContainer()) {
            List<String> docker = List.of("docker", "exec", "-i", "onsite", "onsite", "mcp");
            return new McpSnippets(
                    docker,
                    docker,
                    "These lines expect a Docker container named onsite. If an app can't find docker, use its full path.");
        }
        List<String> command = new ArrayList<>(List.of("/usr/bin/env", "ONSITE_HOME=" + home.toAbsolutePath()));
        host.javaHome().ifPresent(jdk -> command.add("JAVA_HOME=" + jdk));
        command.addAll(List.of(launcher, "mcp"));
        return host.wslDistribution()
                .map(distribution -> inWsl(distribution, command))
                .orElse(new McpSnippets(command, command, ""));
    }

    private static McpSnippets inWsl(String distribution, List<String> command) {
        List<String> fromWindows = new ArrayList<>(List.of("wsl.exe", "--distribution", distribution, "--exec"));
        fromWindows.addAll(command);
        return new McpSnippets(
                command, fromWindows, "The first two are for apps inside WSL, and the others for apps on Windows.");
    }

    public List<Snippet> all() {
        String shell = command.stream().map(McpSnippets::quoted).collect(Collectors.joining(" "));
        ObjectNode file = JsonNodeFactory.instance.objectNode();
        file.putObject("mcpServers").set("onsite", server());
        return List.of(
                new Snippet("Claude Code", "Run this in a terminal.", "claude mcp add --scope user onsite -- " + shell),
                new Snippet("Codex", "Run this in a terminal.", "codex mcp add onsite -- " + shell),
                new Snippet(
                        "VS Code",
                        "Run this in a terminal.",
                        "code --add-mcp "
                                + quoted(server().put("name", "onsite").toString())),
                new Snippet(
                        "Claude Desktop, Cursor and Gemini CLI",
                        "Add this to claude_desktop_config.json (Settings → Developer → Edit Config), ~/.cursor/mcp.json or ~/.gemini/settings.json, and restart the app.",
                        file.toPrettyString()));
    }

    private ObjectNode server() {
        ObjectNode server = JsonNodeFactory.instance.objectNode().put("command", desktopCommand.getFirst());
        desktopCommand.stream().skip(1).forEach(server.putArray("args")::add);
        return server;
    }

    private static String quoted(String word) {
        return word.matches("[\\w/=.-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
