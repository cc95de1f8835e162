package onsite.app.exercises.systemdesign;

import java.util.Optional;
import onsite.app.platform.practice.SelfRatingView;
import onsite.app.platform.registry.PastedDesign;

/// The part of a start page that's about a pasted question and its facts.
///
/// @param address of its form
/// @param model the name of the one in Setup
/// @param proposing whether the model is working on the facts
/// @param failure why it sent none, as a sentence; may be empty
public record PastedDesignView(
        String address,
        PastedDesign design,
        Optional<String> model,
        boolean proposing,
        String failure,
        SelfRatingView rating) {}
