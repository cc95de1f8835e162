@import onsite.app.exercises.objectdesign.ClassDiagramFigure
@param ClassDiagramFigure view
<details class="more"><summary>The classes that you submitted</summary>@template.exercises.objectdesign.classes(diagram = view.diagram(), id = "submitted")</details>
