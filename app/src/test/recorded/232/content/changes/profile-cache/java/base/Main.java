import java.util.List;
import java.util.Scanner;

public class Main {
    private static final List<String> SYNTAX =
            List.of(
                    "(create|move|follow|unfollow) \\w+ \\w+",
                    "(following|delete|get) \\w+",
                    "loads");

    public static void main(String[] args) {
        var service = new ProfileService();
        var in = new Scanner(System.in);
        while (in.hasNextLine()) {
            String line = in.nextLine().replaceAll("(?U)\\s+", " ").strip();
            if (line.isEmpty()) {
                continue;
            }
            if (SYNTAX.stream().noneMatch(line::matches)) {
                System.out.println("error: bad command");
                continue;
            }
            try {
                System.out.println(run(service, line.split(" ")));
            } catch (ProfileException e) {
                System.out.println("error: " + e.getMessage());
            }
        }
    }

    private static String run(ProfileService service, String[] words) {
        switch (words[0]) {
            case "create" -> service.create(words[1], words[2]);
            case "move" -> service.move(words[1], words[2]);
            case "follow" -> service.setFollowing(words[1], words[2], true);
            case "unfollow" -> service.setFollowing(words[1], words[2], false);
            case "following" -> {
                return ("following: " + String.join(" ", service.following(words[1]))).strip();
            }
            case "delete" -> service.delete(words[1]);
            case "get" -> {
                var profile = service.get(words[1]);
                return words[1] + ": " + profile.city() + ", followers: " + profile.followers();
            }
            case "loads" -> {
                return "loads: " + service.loads();
            }
        }
        return "ok";
    }
}
