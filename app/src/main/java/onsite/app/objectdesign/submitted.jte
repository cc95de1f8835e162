@import onsite.app.objectdesign.ClassesFigure
@param ClassesFigure view
<details class="more"><summary>The classes that you submitted</summary>@template.objectdesign.classes(diagram = view.diagram(), id = "submitted")</details>
