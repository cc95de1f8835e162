@import onsite.app.platform.html.Markdown
@param onsite.app.interview.tutor.TutorView.Pending pending
@param String address
<div class="me">
  <b>You</b>
  <div class="prose">${pending.question()}</div>
</div>
<div class="stack" id="tutor-paste">
  @if(!pending.clarification().isEmpty())
  <div>
    <b>Onsite</b>
    <div class="prose">${Markdown.render(pending.clarification())}</div>
  </div>
  @endif
  @if(!pending.trouble().isEmpty())<p class="notice warn">${pending.trouble()}</p>@endif
  @if(pending.isCorrection())
  <p>Send this correction to the same chat.</p>
  @elseif(pending.clarification().isEmpty())
  <p>Paste the request into an AI chat, and bring its reply back here.</p>
  @else
  <p>If that doesn't answer it, paste the request into an AI chat.</p>
  @endif
  <div class="row">
    <button type="button" id="tutor-copy" data-copy="tutor-request">
      <span class="words">${pending.isCorrection() ? "Copy the correction" : "Copy the request"}</span>
    </button>
  </div>
  <details class="more">
    <summary>See the text</summary>
    <pre class="value wrapped" id="tutor-request" tabindex="0" role="group" aria-label="The text to copy">${pending.request()}</pre>
  </details>
  <form method="post" action="${address}" class="stack" data-parts="talk-log" data-focus="tutor-copy tutor-question">
    <input type="hidden" name="text" value="${pending.question()}">
    <label for="tutor-reply">Paste the reply</label>
    <textarea id="tutor-reply" name="turn" rows="3" required spellcheck="false"></textarea>
    <div class="row"><button>Check the reply</button></div>
    <p class="hint-line while-busy" role="status">Checking…</p>
  </form>
</div>
