@import onsite.app.exercises.objectdesign.ObjectDesignView
@import onsite.exercise.Language
@param ObjectDesignView view
@template.exercises.objectdesign.classes(diagram = view.classes(), id = "yours")
<p class="hint-line">Onsite draws this from your code. Open arrows point to the types of fields.
  @if(view.stage().language() == Language.GO)Closed arrows point to interfaces whose methods a type has.@else Closed arrows point to what a class implements or extends.@endif
  @if(view.stage().language() == Language.PYTHON) It may miss attributes that have no type hint.@endif</p>
