@import onsite.app.platform.registry.PastedProblem.Step
@param onsite.app.exercises.coding.pasting.MakingView view
!{boolean isSecond = view.isAt(Step.SOLVE);}
!{boolean isRepair = !view.work().feedback().isEmpty();}
!{gg.jte.Content chat = @`
<div class="stack">
  <p>
  @if(isSecond)
    Paste this request into a <b>new</b> chat, which hasn't seen the first solution.
  @else
    Paste this request into an AI chat.
  @endif
    Copy the whole reply with the chat's copy button, and paste it below. The reply has solutions, so don't read it.
  </p>
  <div class="row">
    <button type="button" class="${view.model().isEmpty() ? "primary" : null}" data-copy="model-request"><span class="words">Copy the request</span></button>
  </div>
  <details class="more">
    <summary>See the text</summary>
    <pre class="value wrapped" id="model-request" tabindex="0" role="group" aria-label="The text to copy">${view.request()}</pre>
  </details>
  <form method="post" action="${view.address()}/reply" class="stack" autocomplete="off">
    @template.exercises.coding.pasting.field(form = view.form(), name = "reply", label = "The chat's reply", hint = "", rows = 2, code = true)
    @if(isSecond)<label class="check"><input type="checkbox" name="new-chat" value="yes"> I used a new chat</label>@endif
    <p><button>Check the reply</button></p>
  </form>
</div>
`;}
<section class="stack" id="request">
  <h2>${isRepair ? "The model has something to fix" : isSecond ? "Get a second solution, to confirm the tests" : "Have a model write the tests"}</h2>
  @if(isRepair)
  <details class="more">
    <summary>See what's wrong</summary>
    <pre class="value wrapped" id="cause" tabindex="0" role="group" aria-label="What's wrong">${view.cause()}</pre>
  </details>
  @endif
  @if(view.model().isPresent())
  <form method="post" action="${view.address()}/ask">
    @template.exercises.coding.pasting.send(model = view.modelName(), label = "Ask the model", primary = true)
  </form>
  <details class="more" open="${!view.form().complaint("reply").isEmpty()}">
    <summary>Use a chat instead</summary>
    ${chat}
  </details>
  @else
  ${chat}
  @endif
</section>
