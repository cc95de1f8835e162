@import onsite.app.study.cards.CustomCardPages
@import onsite.exercise.text.HumanFormat
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.study.cards.CardDeckPages.View view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections">
  <header>
    <p class="trail"><a href="/practice/card">Cards</a></p>
    <h1>Your decks</h1>
    <p class="lead">Pause a deck to take it out of your reviews. Onsite keeps your progress.</p>
  </header>
  !{var decks = chrome.paging().page(view.decks(), "/cards/decks");}
  !{var removed = chrome.paging().named("removed").page(view.removed(), "/cards/decks#removed");}
  <ul class="notes">
    @for(var deck : decks.items())
    !{boolean paused = view.paused().contains(deck.name());}
    <li>
      <p>
        <a href="${CustomCardPages.address(deck.name())}">${deck.name()}</a>
        <span class="muted">${HumanFormat.count(deck.cards().size(), "card")}${paused ? ", paused" : ""}</span>
      </p>
      <form method="post" action="${chrome.paging().here("/cards/decks")}" class="row">
        <input type="hidden" name="deck" value="${deck.name()}">
        @if(paused)
        <button name="do" value="resume" aria-label="Resume ${deck.name()}">Resume</button>
        @else
        <button name="do" value="pause" aria-label="Pause ${deck.name()}">Pause</button>
        @endif
        <button class="plain" name="do" value="remove" aria-label="Remove ${deck.name()}">Remove</button>
      </form>
    </li>
    @endfor
  </ul>
  @template.platform.html.pager(links = decks.links(), name = "Your decks")
  @if(removed.total() > 0)
  <ul class="notes" id="removed">
    @for(var name : removed.items())
    <li>
      <p class="muted">Removed “${name}”</p>
      <form method="post" action="/cards/decks">
        <input type="hidden" name="deck" value="${name}">
        <button class="plain" name="do" value="restore" aria-label="Restore ${name}">Restore</button>
      </form>
    </li>
    @endfor
  </ul>
  @template.platform.html.pager(links = removed.links(), name = "Removed decks")
  @endif
  <p class="hint-line">
    @if(view.decks().isEmpty())You have no decks.@endif
    <a href="/cards">Write a card</a> or <a href="/import">import a deck from Anki</a>.
  </p>
</div>
`)
