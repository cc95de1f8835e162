@import onsite.app.exercises.concurrency.KataView
@param KataView view
@template.platform.html.passages(passages = view.statement())
@if(view.lesson().isPresent())
<p class="hint-line" id="kata-lesson">For the basics of threads and locks, read <a href="${view.lesson().get().address()}">${view.lesson().get().title()}</a>.</p>
@endif
@if(view.question().isPresent())
!{var question = view.question().get();}
<div id="kata-question" class="stack">
  <form method="post" action="${question.address()}" class="asking" data-parts="kata-question" data-focus="kata-answer">
    <input type="text" name="text" value="${question.typed()}" maxlength="500" required placeholder="Ask about this kata" autocomplete="off" aria-label="Your question about this kata">
    <button>Ask</button>
  </form>
  @if(!question.typed().isEmpty())<div id="kata-answer" class="prose" tabindex="-1">${question.answer()}</div>@endif
</div>
@endif
@for(var file : view.kata().given().entrySet())
<details class="more" open><summary>${file.getKey()}</summary>@template.platform.editor.source(label = file.getKey(), language = view.language(), source = file.getValue())</details>
@endfor
<details class="more"><summary>The starting code</summary>@template.platform.editor.source(label = "The starting code", language = view.language(), source = view.kata().starter())</details>
