import java.util.Arrays;
import java.util.Scanner;

public class Main {
    private static final String[] COMMANDS = {
        "(login|refresh|logout|sessions) [a-z0-9]{1,16}", "advance [0-9]{1,6}", "purge",
    };
    private static long serial;

    private static String run(AuthService auth, String[] w) {
        return switch (w[0]) {
            case "login" -> auth.login(w[1]);
            case "refresh" -> auth.refresh(w[1]);
            case "sessions" -> String.valueOf(auth.countSessions(w[1]));
            case "purge" -> "purged " + auth.purge();
            case "logout" -> {
                auth.logout(w[1]);
                yield "ok";
            }
            case "advance" -> {
                auth.advance(Long.parseLong(w[1]));
                yield "ok";
            }
            default -> "error: bad command";
        };
    }

    public static void main(String[] args) {
        var auth = new AuthService(() -> "t" + ++serial);
        var input = new Scanner(System.in);
        while (input.hasNextLine()) {
            String line = input.nextLine().strip().replaceAll("\\s+", " ");
            if (line.isEmpty()) {
                continue;
            }
            if (Arrays.stream(COMMANDS).noneMatch(line::matches)) {
                System.out.println("error: bad command");
                continue;
            }
            try {
                System.out.println(run(auth, line.split(" ")));
            } catch (AuthService.AuthException e) {
                System.out.println("error: " + e.getMessage());
            }
        }
    }
}
