<project name="lint" default="lint">
  <target name="lint" depends="older">
    <delete dir="${scratch}"/>
    <mkdir dir="${scratch}/warnings"/>
    <mkdir dir="${scratch}/nullness"/>
    <parallel>
      <antcall target="warnings" inheritRefs="true"/>
      <antcall target="nullness" inheritRefs="true"/>
    </parallel>
  </target>

  <!-- No warning of javac in the Java files that older-files.txt does not name. -->
  <target name="warnings" depends="newer" if="found">
    <!-- Once more, against the classes that are there: javac has no switch for single files. -->
    <javac srcdir="${basedir}" sourcepath="" destdir="${scratch}/warnings" classpathref="maven.test.classpath" release="${release}"
           encoding="UTF-8" debug="false" includeantruntime="false">
      <patternset refid="newer"/>
      <compilerarg line="-Xlint:all,-processing,-serial,-options -Werror -implicit:none -proc:none"/>
    </javac>
  </target>

  <!-- Each such file of the main code is @NullMarked, and NullAway finds no error in it. -->
  <target name="nullness">
    <pathconvert property="checkers" refid="maven.plugin.classpath"/>
    <property name="export" value="-J--add-exports=jdk.compiler/com.sun.tools.javac"/>
    <property name="open" value="-J--add-opens=jdk.compiler/com.sun.tools.javac"/>
    <javac srcdir="${basedir}" sourcepath="" destdir="${scratch}/nullness" classpathref="maven.compile.classpath" release="${release}"
           includes="src/main/java/**/*.java" excludes="**/package-info.java" excludesfile="src/lint/older-files.txt"
           encoding="UTF-8" debug="false" includeantruntime="false" fork="true">
      <compilerarg line="-J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -implicit:none -proc:none -nowarn -Xmaxerrs 1000"/>
      <compilerarg line="${export}.api=ALL-UNNAMED ${export}.file=ALL-UNNAMED ${export}.main=ALL-UNNAMED ${export}.model=ALL-UNNAMED"/>
      <compilerarg line="${export}.parser=ALL-UNNAMED ${export}.processing=ALL-UNNAMED ${export}.tree=ALL-UNNAMED"/>
      <compilerarg line="${export}.util=ALL-UNNAMED ${open}.code=ALL-UNNAMED ${open}.comp=ALL-UNNAMED"/>
      <compilerarg line="-XDcompilePolicy=simple --should-stop=ifError=FLOW -processorpath"/>
      <compilerarg value="${checkers}"/>
      <compilerarg value="-Xplugin:ErrorProne -XepDisableAllChecks -Xep:NullAway:ERROR -Xep:RequireExplicitNullMarking:ERROR -XepOpt:NullAway:OnlyNullMarked=true"/>
    </javac>
  </target>

  <target name="newer">
    <patternset id="newer" excludesfile="src/lint/older-files.txt">
      <include name="src/main/java/**/*.java"/>
      <include name="src/test/java/**/*.java"/>
      <include name="samples/*/src/main/java/**/*.java"/>
      <exclude name="samples/spring-boot/**"/> <!-- has a build of its own -->
    </patternset>
    <pathconvert property="found" setonempty="false">
      <fileset dir="${basedir}">
        <patternset refid="newer"/>
      </fileset>
    </pathconvert>
  </target>

  <!-- A name that leads nowhere may be a file that was moved, and would now count as new. -->
  <target name="older">
    <loadfile property="older" srcFile="src/lint/older-files.txt">
      <filterchain>
        <tokenfilter delimoutput=","/>
      </filterchain>
    </loadfile>
    <pathconvert property="gone" pathsep=" " setonempty="false">
      <restrict>
        <filelist dir="${basedir}" files="${older}"/>
        <not xmlns="antlib:org.apache.tools.ant.types.resources.selectors">
          <exists xmlns="antlib:org.apache.tools.ant.types.resources.selectors"/>
        </not>
      </restrict>
    </pathconvert>
    <fail if="gone" message="Moved or deleted: ${gone}. Run .ci/follow-older-files and commit src/lint/older-files.txt."/>
  </target>
</project>
