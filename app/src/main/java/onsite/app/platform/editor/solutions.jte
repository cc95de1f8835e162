@import onsite.app.platform.html.Icons
@import onsite.app.platform.editor.Editorial
@import onsite.exercise.Language
@import onsite.runner.language.LanguageRegistry
@param Editorial.Block.Solutions solutions
@param String language
@param boolean hasDebugger = false
!{var first = solutions.first(language);}
<fieldset class="codes">
  <legend class="unseen">Language</legend>
  @for(var solution : solutions.each())
  <label><input type="radio" name="code-${solutions.number()}" value="${solution.language()}" aria-label="Solution in ${solution.label()}" checked="${solution == first}">${solution.label()}</label>
  !{var id = "code-" + solutions.number() + "-" + solutions.each().indexOf(solution);}
  <div>
    <div class="code-actions">
      @if(hasDebugger && LanguageRegistry.of(Language.of(solution.language()).orElseThrow()).hasRecorder())
      <button type="button" class="small" data-step-solution="${id}" data-language="${solution.language()}"
          data-label="${solution.label()}">${Icons.of("arrow-right")}Step through</button>
      @endif
      <button type="button" class="small plain" data-copy="${id}">${Icons.of("copy")}<span class="words">Copy</span></button>
    </div>
    <pre tabindex="0" role="group" aria-label="Solution in ${solution.label()}"><code id="${id}" class="language-${solution.language()}">${solution.source()}</code></pre>
  </div>
  @endfor
</fieldset>
