/// Integration exercises on the page and in the terminal.
///
/// [IntegrationType] describes them. [IntegrationEditorAdapter] shows their parts as the editor's stages, and
/// [IntegrationCliAdapter] hands them to the terminal commands. [TranscriptFigure] shows the requests of a run.
@NullMarked
package onsite.app.exercises.integration;

import org.jspecify.annotations.NullMarked;
