package onsite.app.exercises.coding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.app.platform.report.InputFormatHelp;
import onsite.exercise.Signature;
import onsite.exercise.Signature.Method;
import org.junit.jupiter.api.Test;

class InputHelpTest {
    private static String help(String method) {
        return InputFormatHelp.of(new Signature.Function(Method.parse(method), new Signature.Answer.Returned()));
    }

    @Test
    void explainsTreesAndListsWhereverTheyAre() {
        assertThat(help("invert(root: TreeNode) -> TreeNode"))
                .isEqualTo("Write a tree level by level, with null for a missing child. An empty tree is [].");
        assertThat(help("merge(lists: ListNode[], k: int) -> ListNode"))
                .isEqualTo("Write one argument per line. Write a linked list as its values. An empty list is [].");
    }

    @Test
    void saysNothingAboutPlainNumbers() {
        assertThat(help("sum(nums: int[]) -> int")).isEmpty();
    }

    @Test
    void explainsTheCallsOfAClass() {
        var trie = new Signature.ClassOf("Trie", List.of(), List.of(Method.parse("insert(word: string)")));
        assertThat(InputFormatHelp.of(trie))
                .isEqualTo("Write one call per line, starting with the constructor. Put strings in double quotes.");
    }
}
