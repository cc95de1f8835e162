import java.util.List;
import java.util.Scanner;

public class Main {
    private static final List<String> SYNTAX =
            List.of(
                    "place \\w+ \\d{1,6}",
                    "import \\w+ \\d{1,6} \\d{1,6}",
                    "cancel \\d{1,6}",
                    "history \\w+",
                    "wait \\d{1,6}");

    public static void main(String[] args) {
        var book = new OrderBook();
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
                System.out.println(run(book, line.split(" ")));
            } catch (OrderException e) {
                System.out.println("error: " + e.getMessage());
            }
        }
    }

    private static String run(OrderBook book, String[] words) {
        switch (words[0]) {
            case "place", "import" -> {
                long time = words.length == 4 ? Long.parseLong(words[3]) : book.now();
                return "order " + book.add(words[1], Integer.parseInt(words[2]), time).id();
            }
            case "cancel" -> book.cancel(Integer.parseInt(words[1]));
            case "history" -> {
                return describe(book.history(words[1])) + "end";
            }
            case "wait" -> book.advance(Integer.parseInt(words[1]));
        }
        return "ok";
    }

    private static String describe(List<OrderBook.Order> orders) {
        var text = new StringBuilder();
        for (var o : orders) {
            text.append("order %d: %d cents at %d\n".formatted(o.id(), o.cents(), o.placedAt()));
        }
        return text.toString();
    }
}
