@import onsite.app.exercises.squash.SquashView
@import onsite.app.platform.html.Icons
@param SquashView view
<form class="stack" id="input-form">
  <label for="input">What the program reads from standard input</label>
  <textarea class="code" id="input" rows="5" spellcheck="false" autocomplete="off" autocapitalize="off" aria-describedby="input-help input-trouble">${view.exampleInput()}</textarea>
  <p class="complaint" id="input-trouble" role="alert" hidden></p>
  <div class="row">
    <button data-starts>${Icons.of("play")}Run this input</button>
    <button type="button" class="plain" id="save-test">Save as a test</button>
  </div>
  <p class="hint-line" id="input-help">For text that's hard to type, <code>{{500*ab}}</code> repeats ab, and <code>{{U+0009}}</code> is a tab. To debug, print to standard error.</p>
</form>
