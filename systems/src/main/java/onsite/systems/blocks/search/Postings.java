package onsite.systems.blocks.search;

import java.util.Arrays;

/// One word's posting list: the documents and positions where it occurs.
///
/// It's one array of numbers, `document, count, position, position, … document, count, …`, sorted by document. Objects
/// would need several times the memory, and the processor reads an array sequentially.
final class Postings {
    /// Gets each document with the number of times that the word occurs there.
    interface Visitor {
        void visit(int document, int count);
    }

    private int[] numbers = new int[4];
    private int end;
    private int documents;

    /// @param document comes after all documents that are here already
    void add(int document, int[] positions, int count) {
        if (end + count + 2 > numbers.length) {
            numbers = Arrays.copyOf(numbers, Math.max(end + count + 2, numbers.length * 3 / 2));
        }
        numbers[end] = document;
        numbers[end + 1] = count;
        System.arraycopy(positions, 0, numbers, end + 2, count);
        end += count + 2;
        documents++;
    }

    int documents() {
        return documents;
    }

    void forEach(Visitor visitor) {
        for (int i = 0; i < end; i += numbers[i + 1] + 2) {
            visitor.visit(numbers[i], numbers[i + 1]);
        }
    }

    /// Where the other word comes directly after this one. The positions are those of the other
    /// word, so a longer phrase is `a.followedBy(b).followedBy(c)`.
    Postings followedBy(Postings other) {
        var both = new Postings();
        int i = 0;
        int j = 0;
        while (i < end && j < other.end) {
            if (numbers[i] < other.numbers[j]) {
                i += numbers[i + 1] + 2;
            } else if (numbers[i] > other.numbers[j]) {
                j += other.numbers[j + 1] + 2;
            } else {
                int[] next = Arrays.copyOfRange(other.numbers, j + 2, j + 2 + other.numbers[j + 1]);
                int found = 0;
                for (int position : next) {
                    if (Arrays.binarySearch(numbers, i + 2, i + 2 + numbers[i + 1], position - 1) >= 0) {
                        next[found++] = position;
                    }
                }
                if (found > 0) {
                    both.add(numbers[i], next, found);
                }
                i += numbers[i + 1] + 2;
                j += other.numbers[j + 1] + 2;
            }
        }
        return both;
    }

    /// Drops documents and renumbers the rest.
    ///
    /// @param numberOf the new number of each document, in the same order; -1 to drop it
    Postings renumbered(int[] numberOf) {
        var kept = new Postings();
        for (int i = 0; i < end; i += numbers[i + 1] + 2) {
            if (numberOf[numbers[i]] >= 0) {
                int count = numbers[i + 1];
                kept.add(numberOf[numbers[i]], Arrays.copyOfRange(numbers, i + 2, i + 2 + count), count);
            }
        }
        return kept;
    }
}
