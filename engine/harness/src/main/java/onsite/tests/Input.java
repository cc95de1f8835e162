package onsite.tests;

import java.util.List;

/// The arguments of one test.
public record Input(List<Object> arguments) {

    public Input {
        arguments = List.copyOf(arguments);
    }

    /// Treats a lone array, such as an `int[][]`, as one argument. Java passes it as the varargs array itself, so
    /// only its class tells the two apart.
    static Input of(Object... arguments) {
        return arguments.getClass() == Object[].class
                ? new Input(List.of(arguments))
                : new Input(List.of((Object) arguments));
    }
}
