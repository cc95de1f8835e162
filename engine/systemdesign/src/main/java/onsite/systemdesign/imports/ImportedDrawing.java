package onsite.systemdesign.imports;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.drawing.DiagramLayout.Position;

/// A drawing from another tool, as it was drawn.
///
/// @param skipped what couldn't be read, as phrases such as `2 images`
/// @param remarks sentences about what was assumed
/// @param flow only counts if the boxes have no positions
public record ImportedDrawing(
        List<Box> boxes,
        List<Group> groups,
        List<Link> links,
        List<Note> notes,
        List<String> skipped,
        List<String> remarks,
        Flow flow) {
    /// The limit on boxes plus arrows plus notes, which is also the whiteboard's.
    static final int SIZE_MAX = 300;

    public ImportedDrawing {
        boxes = List.copyOf(boxes);
        groups = List.copyOf(groups);
        links = List.copyOf(links);
        notes = List.copyOf(notes);
        skipped = List.copyOf(skipped);
        remarks = List.copyOf(remarks);
    }

    /// The way that the arrows run.
    public enum Flow {
        DOWN,
        UP,
        RIGHT,
        LEFT
    }

    /// @param text may be empty, or have several lines
    /// @param icon what its picture shows, such as `load balancer`; may be empty
    /// @param role what the user said that it is
    public record Box(
            String id, String text, boolean isCylinder, String icon, Optional<Position> at, Optional<Role> role) {
        public Box(String id, String text, boolean isCylinder, String icon, Optional<Position> at) {
            this(id, text, isCylinder, icon, at, Optional.empty());
        }

        public Box(String id, String text, boolean isCylinder, Optional<Position> at) {
            this(id, text, isCylinder, "", at);
        }
    }

    /// The thing that a box stands for.
    public sealed interface Role {}

    public record Client() implements Role {}

    public record Part(ComponentKind kind) implements Role {}

    /// A subgraph, a frame, or a shape around boxes.
    ///
    /// @param title may be empty
    /// @param members the ids of its boxes, including those of the groups in it
    public record Group(String id, String title, List<String> members, Optional<Position> at) {
        public Group {
            members = List.copyOf(members);
        }
    }

    /// @param from and `to` are ids of boxes or groups
    /// @param label may be empty
    public record Link(String from, String to, String label, boolean isTwoWay) {}

    public record Note(String text, Optional<Position> at) {}

    public ImportedDrawing withRole(String id, Role role) {
        List<Box> all = boxes.stream()
                .map(box -> box.id().equals(id)
                        ? new Box(id, box.text(), box.isCylinder(), box.icon(), box.at(), Optional.of(role))
                        : box)
                .toList();
        return new ImportedDrawing(all, groups, links, notes, skipped, remarks, flow);
    }

    /// Leaves out a box, and its arrows.
    public ImportedDrawing without(String id) {
        List<Group> smaller = groups.stream()
                .map(group -> new Group(
                        group.id(),
                        group.title(),
                        group.members().stream()
                                .filter(member -> !member.equals(id))
                                .toList(),
                        group.at()))
                .toList();
        return new ImportedDrawing(
                boxes.stream().filter(box -> !box.id().equals(id)).toList(),
                smaller,
                links.stream()
                        .filter(link -> !link.from().equals(id) && !link.to().equals(id))
                        .toList(),
                notes,
                skipped,
                remarks,
                flow);
    }

    ImportedDrawing withSkipped(List<String> more) {
        List<String> all = Stream.concat(skipped.stream(), more.stream()).toList();
        return new ImportedDrawing(boxes, groups, links, notes, all, remarks, flow);
    }

    ImportedDrawing withRemark(String remark) {
        List<String> all = Stream.concat(remarks.stream(), Stream.of(remark)).toList();
        return new ImportedDrawing(boxes, groups, links, notes, skipped, all, flow);
    }

    static IllegalArgumentException tooLarge() {
        return new IllegalArgumentException("This drawing is too large: the limit is " + SIZE_MAX
                + " boxes, arrows and notes. Copy only the part that you need.");
    }

    /// Such as `2 images`; none for a count of zero.
    static List<String> counted(long count, String one, String many) {
        return count == 0 ? List.of() : List.of(count == 1 ? one : count + " " + many);
    }
}
