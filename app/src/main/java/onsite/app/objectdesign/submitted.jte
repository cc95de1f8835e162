@import onsite.app.objectdesign.ClassDiagramFigure
@param ClassDiagramFigure view
<details class="more"><summary>The classes that you submitted</summary>@template.objectdesign.classes(diagram = view.diagram(), id = "submitted")</details>
