@import onsite.app.exercises.squash.SquashView
@param SquashView view
<h2>The cause</h2>
<div class="prose">${view.solution()}</div>
<h2>The fix</h2>
!{var right = view.repairs(true);}
@for(var repair : right)
  <details class="more" open="${repair == right.getFirst()}"><summary>${repair.about()}</summary>@template.platform.editor.changes(view = repair.changes(), label = repair.about())</details>
@endfor
<h2>Close, but wrong</h2>
@for(var repair : view.repairs(false))
  <details class="more"><summary>${repair.about()}</summary>@template.platform.editor.changes(view = repair.changes(), label = repair.about())</details>
@endfor
