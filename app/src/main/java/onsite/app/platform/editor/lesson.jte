@import onsite.app.platform.editor.Editorial
@param Editorial editorial
@param String language
@param boolean hasDebugger = false
@for(var block : editorial.blocks())
@if(block instanceof Editorial.Block.Prose prose)
<div class="prose">${prose.html()}</div>
@elseif(block instanceof Editorial.Block.Drawn drawn)
@template.platform.drawing.drawing(drawing = drawn.drawing())
@elseif(block instanceof Editorial.Block.Solutions solutions)
@if(solutions.best())
@template.platform.editor.solutions(solutions = solutions, language = language, hasDebugger = hasDebugger)
@else
<details class="more">
  <summary>Show the code</summary>
  @template.platform.editor.solutions(solutions = solutions, language = language, hasDebugger = hasDebugger)
</details>
@endif
@endif
@endfor
