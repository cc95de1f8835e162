package onsite.exercise;

import java.util.Optional;

/// The eight categories of coding problems. A problem has one category and any number of topics.
public enum Category implements KebabCaseEnum {
    ARRAYS_AND_STRINGS("Arrays & strings"),
    LINKED_LISTS("Linked lists"),
    TREES_AND_GRAPHS("Trees & graphs"),
    DYNAMIC_PROGRAMMING("Dynamic programming"),
    SORTING_AND_SEARCHING("Sorting & searching"),
    HASH_TABLES("Hash tables"),
    STACKS_AND_QUEUES("Stacks & queues"),
    RECURSION_AND_BACKTRACKING("Recursion & backtracking");

    private final String label;

    Category(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    public static Optional<Category> of(String id) {
        return KebabCaseEnum.of(Category.class, id);
    }
}
