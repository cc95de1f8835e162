@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.group.people.GroupModelPages.View view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections">
  <header>
    <p class="trail"><a href="/account">Your account</a></p>
    <h1>The group's language model</h1>
    <p class="lead">
      @if(view.server().isPresent())
        Members can use ${view.server().get().model()} at ${view.server().get().recipient()}, once they've agreed to it.
      @else
        Your group has no language model.
      @endif
    </p>
    <p>Set <code>address</code>, <code>model</code> and <code>key</code> in <code>${view.file().toString()}</code>, on each server. Changes apply at once.</p>
    @if(!view.latestFailure().isEmpty())<p class="notice warn" id="failure">A member's request failed. ${view.latestFailure()}</p>@endif
  </header>
  @if(view.server().isPresent())
  <section aria-labelledby="jobs" class="stack">
    <div class="list-head"><h2 id="jobs">Tests</h2></div>
    <form method="post" action="/language-model/test" id="model-test" data-parts="model-test" data-say="#tested" class="row">
      <button>Test the connection</button>
      <span class="hint-line while-busy">Waiting for a reply.</span>
      <span class="while-idle" id="tested">${view.test().sentence()}</span>
    </form>
    @template.platform.modelclient.check(check = view.check().get(), address = "/language-model/check")
  </section>
  <section aria-labelledby="usage" class="stack">
    <div class="list-head"><h2 id="usage">Usage</h2></div>
    <form method="post" action="/language-model/limit" class="stack">
      @template.platform.html.field(form = view.limit(), name = "limit", label = "Requests a day for each member", hint = "A round takes about 25.", length = 20)
      <div class="row"><button>Set the limit</button></div>
    </form>
    @if(view.rows().isEmpty())
      <p class="muted">Nobody has used it in the last 30 days.</p>
    @else
      <table id="counts">
        <thead><tr><th scope="col">Member</th><th scope="col">Requests today</th><th scope="col">Last 30 days</th></tr></thead>
        <tbody>
          @for(var row : view.rows())
            <tr><th scope="row">${row.name()}</th><td>${row.today().requests()}</td><td>${row.lately().words()}</td></tr>
          @endfor
        </tbody>
      </table>
    @endif
  </section>
  @endif
</div>
`)
