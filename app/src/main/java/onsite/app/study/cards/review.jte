@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.app.study.cards.CardReviewView
@param PageLayout chrome
@param CardReviewView view
@template.platform.web.layout(chrome = chrome, script = "review.js", content = @`
<div class="page narrow sections">
  <header>
    <h1 class="unseen">Cards</h1>
    <div class="list-head">
      <p class="trail"><a href="/practice/card">Cards</a> <span>${view.card().map(card -> card.deck()).orElse("")}</span></p>
      <form method="post" action="/review/undo" class="row hint-line">
        @if(view.undoable())<button class="link" data-key="u" aria-keyshortcuts="U" title="Undo the last rating (U)">Undo</button>@endif
        <span id="count">${view.count()}</span>
      </form>
    </div>
    @if(view.card().isPresent())<progress max="100" value="${view.percent()}" aria-label="Cards answered today">${view.percent()}%</progress>@endif
  </header>
  @if(view.card().isPresent())
  !{var card = view.card().get();}
  @if(card.hasFormulas())
  <link rel="stylesheet" href="${chrome.assets().url(onsite.app.platform.web.Assets.KATEX + "katex.min.css")}">
  <script defer src="${chrome.assets().url(onsite.app.platform.web.Assets.KATEX + "katex.min.js")}"></script>
  <script type="module" src="${chrome.assets().url("study/formulas.js")}"></script>
  @endif
  <article class="card-face" aria-label="Card">
    !{String asked = card.code().isPresent() ? "question question-code" : "question";}
    <h2 class="unseen">Question</h2>
    <div class="prose asked-aloud" id="question">${card.question()}</div>
    @if(card.code().isPresent())<div class="prose code-face" id="question-code">${card.code().get()}</div>@endif
    @if(card.answer().isEmpty())
    <form method="get" action="/review" class="row answer-form">
      <input type="hidden" name="card" value="${card.id()}">
      <input type="hidden" name="since" value="${String.valueOf(card.since())}">
      @if(card.typing())
      <label for="typed">What does it print?</label>
      <textarea id="typed" name="typed" class="code" rows="3" maxlength="20000" autofocus aria-describedby="${asked}" spellcheck="false" autocomplete="off"></textarea>
      <button class="primary big" data-key="ctrl-enter" aria-keyshortcuts="Control+Enter">Check <kbd aria-hidden="true">Ctrl Enter</kbd></button>
      @else
      <input type="hidden" name="show" value="1">
      <button class="primary big" autofocus data-key="space" aria-keyshortcuts="Space" aria-describedby="${asked}">Show the answer <kbd aria-hidden="true">Space</kbd></button>
      @endif
    </form>
    @else
    !{var answer = card.answer().get();}
    <hr>
    @if(answer.right().isPresent())
    <h2 id="right" tabindex="-1" autofocus aria-describedby="compared answer">
      @if(answer.right().get())<span class="v-ac state">${Icons.of("circle-check")}Right</span>@else<span class="v-wa state">${Icons.of("circle-x")}Not quite</span>@endif
    </h2>
    <div class="sides" id="compared">
      <figure><figcaption class="hint-line">You wrote</figcaption><pre tabindex="0">${answer.typed().orElse("")}</pre></figure>
      <figure><figcaption class="hint-line">It prints</figcaption><pre tabindex="0">${answer.prints().orElse("")}</pre></figure>
    </div>
    @else
    <h2 class="unseen" tabindex="-1" autofocus aria-describedby="answer">Answer</h2>
    @endif
    <div class="prose" id="answer">${answer.text()}</div>
    @if(answer.code().isPresent())
    <div class="prose code-face">${answer.code().get()}</div>
    <figure><figcaption class="hint-line">prints</figcaption><pre tabindex="0">${answer.prints().orElse("")}</pre></figure>
    @endif
    <h2 id="knew">How well did you know it?</h2>
    <form method="post" action="/review" class="grades" aria-labelledby="knew">
      <input type="hidden" name="card" value="${card.id()}">
      <input type="hidden" name="seen" value="${String.valueOf(card.seen())}">
      <input type="hidden" name="since" value="${String.valueOf(card.since())}">
      @for(var grade : answer.grades())
      <button name="rating" value="${String.valueOf(grade.number())}" class="${grade.offered() ? "primary" : null}" aria-keyshortcuts="${grade.number()}" data-key="${String.valueOf(grade.number())}">
        <span><b>${grade.label()}</b> <kbd aria-hidden="true">${grade.number()}</kbd></span><small>back in ${grade.interval()}</small></button>
      @endfor
    </form>
    @endif
  </article>
  @else
  <div>
    <h2 class="spoken" tabindex="-1" autofocus="${view.done() > 0}" aria-describedby="later">${view.done() > 0 ? "That's all for now" : "No cards are due"}</h2>
    <p class="lead" id="later">@if(view.later().isEmpty())There are no cards yet.@else The next card is due in ${view.later()}.@endif</p>
  </div>
  @if(view.done() > 0 && view.next().isPresent())@template.platform.registry.next(next = view.next().get(), size = "low")@endif
  @endif
</div>
`)
