@import onsite.app.platform.web.Role
@param Role chosen
<div class="field">
  <label for="role">Role</label>
  <select id="role" name="role">
    <option value="member" selected="${chosen == Role.MEMBER}">Member: practices</option>
    <option value="teacher" selected="${chosen == Role.TEACHER}">Teacher: also invites and assigns</option>
    <option value="administrator" selected="${chosen == Role.ADMINISTRATOR}">Administrator: also manages accounts</option>
  </select>
</div>
