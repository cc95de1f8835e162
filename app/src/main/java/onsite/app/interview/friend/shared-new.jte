@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param onsite.app.interview.friend.SharedRoundView.New view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside">
  <section aria-labelledby="title">
    <p class="muted">${view.problem().isEmpty() ? "Mock round" : view.problemName()}, 45 minutes</p>
    <h1 id="title">Practice with a friend</h1>
    <p class="lead">Send a link, and talk on the call you already have. You both type in the same editor, and the interviewer gets the questions and answers.</p>
    <form method="post" action="/together" class="inviting">
      <fieldset><legend>Who asks the questions?</legend>
        <label><input type="radio" name="role" value="candidate" checked>My friend interviews me</label>
        <label><input type="radio" name="role" value="interviewer">I interview my friend</label>
      </fieldset>
      @if(view.problem().isEmpty())
      <fieldset><legend>Which round?</legend>
        <label><input type="radio" name="type" value="coding" checked>Coding</label>
        <label><input type="radio" name="type" value="design">System design</label>
      </fieldset>
      @else
      <input type="hidden" name="problem" value="${view.problem()}">
      @endif
      <div class="field"><label for="name">Your name</label><input type="text" id="name" name="name" value="${view.name()}" maxlength="40" required autocomplete="given-name"></div>
      <button class="primary big">Make a link</button>
    </form>
  </section>
  <aside class="stack link-facts" aria-labelledby="how">
    <h2 id="how">How it works</h2>
    <ul class="plain-list">
      <li><b>No account.</b> Your friend only needs a browser.</li>
      <li><b>No preparation.</b> Onsite picks the question, and tells the interviewer what to ask and what to look for.</li>
      <li><b>One debrief.</b> You both see the grades and the code afterward.</li>
    </ul>
  </aside>
  @if(!view.past().isEmpty())
  <section class="whole" aria-labelledby="earlier"><div class="list-head"><h2 id="earlier">Your links</h2></div>@template.interview.mock.past(lines = view.past())</section>
  @endif
</div>
`)
