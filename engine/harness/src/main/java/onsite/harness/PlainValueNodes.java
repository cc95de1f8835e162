package onsite.harness;

import onsite.exercise.Type;
import onsite.tests.GraphValue;
import onsite.tests.ListValue;
import onsite.tests.RandomListValue;
import onsite.tests.TreeValue;

/// Represents the linked types as plain values, which is how an author's `Tests.java` sees them.
final class PlainValueNodes implements NodeRepresentation {

    @Override
    public Class<?> classOf(Type.Linked type) {
        return switch (type) {
            case LIST_NODE -> ListValue.class;
            case TREE_NODE -> TreeValue.class;
            case GRAPH_NODE -> GraphValue.class;
            case RANDOM_NODE -> RandomListValue.class;
        };
    }

    @Override
    public void write(Type.Linked type, Object value, StringBuilder out) {
        switch (value) {
            case ListValue(int[] values, int cycle) -> {
                if (cycle < 0) {
                    ValueCodec.writeInts(values, out);
                } else {
                    out.append("{\"values\":");
                    ValueCodec.writeInts(values, out);
                    out.append(",\"cycle\":").append(cycle).append('}');
                }
            }
            case TreeValue tree -> {
                out.append('[');
                for (int i = 0; i < tree.levels().size(); i++) {
                    out.append(i == 0 ? "" : ",").append(tree.levels().get(i));
                }
                out.append(']');
            }
            case GraphValue(int[][] neighbors) -> {
                out.append('[');
                for (int i = 0; i < neighbors.length; i++) {
                    out.append(i == 0 ? "" : ",");
                    ValueCodec.writeInts(neighbors[i], out);
                }
                out.append(']');
            }
            case RandomListValue(int[] values, int[] randoms) -> {
                out.append('[');
                for (int i = 0; i < values.length; i++) {
                    out.append(i == 0 ? "[" : ",[").append(values[i]).append(',');
                    out.append(randoms[i] < 0 ? "null" : String.valueOf(randoms[i]))
                            .append(']');
                }
                out.append(']');
            }
            default -> throw new TypeMismatchException("a " + value.getClass().getSimpleName() + " is no " + type);
        }
    }
}
