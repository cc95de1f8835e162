@import onsite.app.platform.registry.PastedProblem.Step
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.exercises.coding.pasting.MakingView view
!{String model = view.hasSandbox() ? view.modelName() : "";}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow" data-reloads="${view.address()}">
<div id="making" class="sections" tabindex="-1">
<header>
  <p class="trail"><a href="/pasted-problems">Paste a coding question</a></p>
  <h1>${view.title()}</h1>
</header>
@if(!view.error().isEmpty())<p class="notice bad" role="alert">${view.error()}</p>@endif
@if(view.form().has("disputed"))
<p class="notice" role="status" id="disputed">You disputed the test. Failing it won't bring this problem back for review any sooner.</p>
@endif
@if(view.form().has("submission"))
  @template.exercises.coding.pasting.dispute(view = view, model = model)
@elseif(view.isBusy())
<form method="post" action="${view.address()}/wait" data-parts="making" data-soon="0" id="progress" class="stack">
  <p role="status">${view.progress()}</p>
  <p class="hint-line">This can take a few minutes, and you can leave this page.</p>
  <button class="small without-script">Check again</button>
</form>
@elseif(view.stored().work().isEmpty() && view.ready().isPresent())
  @template.exercises.coding.pasting.ready(view = view, model = model)
@elseif(!view.hasSandbox() && !view.isAt(Step.STOPPED))
<p class="notice warn" id="no-sandbox">A model's tests only run in a sandbox, and this computer has none. Onsite can still run your code on the examples.</p>
@elseif(view.needsModel())
  @template.exercises.coding.pasting.request(view = view)
@elseif(view.isAt(Step.CONFIRM))
  @template.exercises.coding.pasting.confirm(view = view)
@elseif(view.isAt(Step.DECIDE))
  @template.exercises.coding.pasting.decide(view = view)
@elseif(view.isAt(Step.STOPPED))
<form method="post" action="${view.address()}/retry" id="stopped" class="stack">
  <h2>Onsite couldn't create the exercise</h2>
  <pre class="value wrapped" tabindex="0" role="group" aria-label="The cause">${view.cause()}</pre>
  <p>If an example in your question is wrong, or something is missing, edit the question below.</p>
  @template.exercises.coding.pasting.send(model = model, label = "Try again", primary = true)
</form>
@else
<form method="post" action="${view.address()}/wait"><button class="primary">Check again</button></form>
@endif
@if(!view.isBusy())
!{boolean isOnlyWay = !view.hasSandbox() && !view.hasGeneratedTests();}
!{boolean hasComplaint = !view.form().complaint("signature").isEmpty() || !view.form().complaint("examples").isEmpty();}
!{boolean isTyped = view.ready().isPresent() && !view.hasGeneratedTests();}
<details class="more" id="examples-only" open="${isOnlyWay || hasComplaint || (isTyped && view.stored().work().isEmpty())}">
  <summary>${isTyped ? "Edit the signature and examples" : "Use only my examples, without a model"}</summary>
  <form method="post" action="${view.address()}/examples" class="stack" autocomplete="off">
    @template.exercises.coding.pasting.field(
      form = view.form(),
      name = "signature",
      label = "Signature",
      hint = "For example: twoSum(nums: int[], target: int) -> int[]. Starter code in Python or Java works, too.",
      rows = 3,
      code = true)
    @template.exercises.coding.pasting.field(
      form = view.form(),
      name = "examples",
      label = "Examples",
      hint = "Write each as “Input: nums = [2,7], target = 9”, and then “Output: [0,1]”. They're the only tests.",
      rows = 8,
      code = true)
    <label class="check"><input type="checkbox" name="any-order" value="yes" checked="${view.form().has("any-order")}"> The answer is a list in any order</label>
    <p><button>Open the editor</button></p>
  </form>
</details>
<details class="more" id="reword" open="${!view.form().complaint("question").isEmpty()}">
  <summary>Edit the question</summary>
  <form method="post" action="${view.address()}/reword" class="stack" autocomplete="off">
    @template.exercises.coding.pasting.field(form = view.form(), name = "question", label = "The question", hint = "Your past verdicts stay as they are.", rows = 12)
    @template.exercises.coding.pasting.send(model = model, label = "Start over with this text")
  </form>
</details>
@endif
<form method="post" action="${view.address()}/delete" class="row">
  @if(view.stored().work().isPresent() && view.ready().isPresent())
  <button formaction="${view.address()}/discard">Keep the earlier version</button>
  @endif
  <button>Delete question</button>
</form>
</div>
</div>
`)
