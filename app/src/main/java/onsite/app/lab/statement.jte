@import onsite.app.lab.LabView
@import onsite.app.web.StatementSection
@param LabView view
@if(view.request().attempt().stages() > 1)@template.editor.stages(parts = view.request().attempt().parts(), stage = view.request().stage())@endif
<div class="prose"><h3 id="asks">${view.stage().title()}</h3></div>
@template.web.passages(passages = StatementSection.of(view.stage().statement()))
<details class="more" id="world"><summary>What your server can do, in ${view.request().language().label()}</summary><div class="prose">${view.world()}</div></details>
