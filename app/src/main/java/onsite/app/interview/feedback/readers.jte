@param onsite.app.interview.feedback.FeedbackView view
!{boolean failed = !view.writing().error().isEmpty(); boolean hasModel = view.server().isPresent();}
<section class="stack readers" id="readers" aria-labelledby="readers-title">
  <h2 id="readers-title">${view.isRetry() ? "Did it go better?" : view.debrief().isEmpty() ? "Get your debrief" : view.uncounted().isEmpty() ? "Get more feedback" : "Get a grade that counts"}</h2>
  @if(failed)<p class="notice warn" id="feedback-error" role="alert">${view.writing().error()} Nothing is lost.</p>@endif
  @if(!view.subject().round().hasWork())
    <p>There's nothing here for a model to read. A friend who heard you can still grade it.</p>
  @else
    @if(hasModel)
      <form method="post" action="${view.forms()}/server" class="stack" data-once>
        <input type="hidden" name="host" value="${view.server().get().recipient()}">
        @if(view.automatic())
          <div class="row"><button>${failed ? "Try again" : "Send it to " + view.server().get().model()}</button></div>
        @else
          <p id="consent">
            Onsite can send this to ${view.destination()}: what you said, your code or drawing, and what it measured. If you choose “from now on”, it does that after every
            round. It then also sends your earlier debriefs, and the company and date of your next interview.
          </p>
          <div class="row">
            <button name="always" value="yes">Yes, now and from now on</button>
            <button>Only this one</button>
          </div>
        @endif
      </form>
    @else
      <p>Onsite only measures. For a grade and advice on what you said, hand the round to any AI chat, or <a href="/setup#language-model">connect a model</a>.</p>
    @endif
    <details class="more" id="by-chat" open="${!hasModel}">
      <summary>Use any chat</summary>
      <div class="stack">
        <div class="row">
          <button type="button" data-copy="request"><span class="words">Copy the request</span></button>
          <span class="hint-line">It has your words, your earlier debriefs, and a few samples that test the chat.</span>
        </div>
        <details class="more">
          <summary>See the text</summary>
          <pre class="value wrapped" id="request" tabindex="0" role="group" aria-label="The text to copy">${view.request()}</pre>
        </details>
        @template.interview.feedback.reply(forms = view.forms(), pasted = "")
      </div>
    </details>
  @endif
  @if(!view.isRetry())<p id="by-friend"><a href="${view.forms()}/friend">Have a friend grade it</a></p>@endif
</section>
