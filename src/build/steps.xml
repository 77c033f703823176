<!-- Each target is the execution of the same name in pom.xml, and gets Maven's properties and class paths.
     The POM also passes commit.file, finalName and started. -->
<project name="steps">
  <!-- For the manifests and BuildCommit. Sources that were unpacked inside another repository must
       not get that repository's commit. -->
  <target name="commit">
    <exec executable="git" dir="${basedir}" failifexecutionfails="false"
          outputproperty="git.output" errorproperty="git.error" resultproperty="git.status">
      <arg line="--git-dir=.git describe --always --dirty --abbrev=8 --exclude=*"/>
    </exec>
    <condition property="build.commit" value="${git.output}" else="unknown">
      <equals arg1="${git.status}" arg2="0"/>
    </condition>
    <echo file="${commit.file}" message="${build.commit}"/>
  </target>

  <!-- Names, types and texts of the Spring properties, out of the table of settings. -->
  <target name="properties-for-editors">
    <java classname="io.github.jedisfailover.integration.spring.PropertiesForEditors" classpathref="maven.compile.classpath" fork="true" failonerror="true">
      <arg value="${project.build.outputDirectory}/META-INF/spring-configuration-metadata.json"/>
    </java>
  </target>

  <!-- The descriptor is compiled by itself and kept under META-INF, so that the build and the
       optional dependencies stay on the class path. -->
  <target name="module-descriptor">
    <property name="descriptor" location="${project.build.outputDirectory}/META-INF/versions/17"/>
    <path id="modules">
      <restrict>
        <path refid="maven.compile.classpath"/>
        <name xmlns="antlib:org.apache.tools.ant.types.resources.selectors"
              regex="(jedis|redis-authx|commons-pool2|resilience4j|slf4j-api|gson|json|junit|opentest4j|apiguardian|jspecify)-[\w.-]+\.jar$"/>
      </restrict>
    </path>
    <delete dir="${descriptor}"/>
    <mkdir dir="${descriptor}"/>
    <javac srcdir="src/main/module" destdir="${descriptor}" modulepathref="modules"
           release="${maven.compiler.release}" includeantruntime="false">
      <!-- Jedis is an automatic module, and its types are part of the API. -->
      <compilerarg value="-Xlint:-requires-transitive-automatic"/>
      <compilerarg value="--patch-module"/>
      <compilerarg value="io.github.jedisfailover=${project.build.outputDirectory}"/>
    </javac>
  </target>

  <!-- Gradle takes the highest version that any POM names, and would replace the application's Jedis.
       This metadata only prefers ours. Its range ends there, so a later beta is never selected.
       The constraint repeats the preference, without which failOnDynamicVersions() rejects the range. -->
  <target name="gradle-metadata">
    <!-- The published POM ignores -D options for the versions of dependencies, so this file does too. -->
    <xmlproperty file="pom.xml" keepRoot="false"/>
    <condition property="status" value="integration" else="release">
      <matches string="${project.version}" pattern="SNAPSHOT$"/>
    </condition>
    <property name="metadata" location="${project.build.directory}/${finalName}.module"/>
    <copy file="src/assembly/module.json" tofile="${metadata}" encoding="UTF-8" overwrite="true">
      <filterchain>
        <expandproperties/>
      </filterchain>
    </copy>
    <attachartifact file="${metadata}" type="module"/>
  </target>

  <target name="sentinel-launcher">
    <property name="launcher" location="${project.build.directory}/${project.artifactId}-sentinel"/>
    <property name="jar" location="${project.build.directory}/${finalName}-sentinel.jar"/>
    <property name="archive" location="${project.build.directory}/${finalName}-sentinel-${java.runtime.version}.jsa"/>
    <property name="rehearsal" location="${project.build.directory}/rehearsal"/>
    <copy file="src/assembly/launcher.sh" tofile="${launcher}" overwrite="true">
      <filterset>
        <filter token="project.build.finalName" value="${finalName}"/>
      </filterset>
    </copy>
    <chmod file="${launcher}" perm="755"/>
    <delete file="${archive}"/>
    <mkdir dir="${rehearsal}"/>
    <!-- The archive of loaded classes only makes the start faster: no failure of the build. -->
    <exec executable="${java.home}/bin/java" failonerror="false" failifexecutionfails="false" timeout="60000" output="${rehearsal}/output.txt">
      <arg value="-XX:ArchiveClassesAtExit=${archive}"/>
      <arg value="-XX:TieredStopAtLevel=1"/>
      <arg value="-XX:+UseSerialGC"/>
      <arg value="-cp"/>
      <arg value="${jar}"/>
      <arg value="io.github.jedisfailover.internal.program.sentinel.Rehearsal"/>
      <arg value="${rehearsal}"/>
    </exec>
  </target>

  <!-- The tests start about 100 JVMs. See ChildJvm, which also works without the archive. -->
  <target name="class-archive-of-child-jvms">
    <delete dir="${child.jvm}"/>
    <mkdir dir="${child.jvm}"/>
    <mkdir dir="${project.build.testOutputDirectory}"/>
    <zip destfile="${child.jvm}/tests.jar" basedir="${project.build.testOutputDirectory}" compress="false"/>
    <zip destfile="${child.jvm}/main.jar" basedir="${project.build.outputDirectory}" compress="false"/>
    <pathconvert property="jars">
      <filelist dir="${child.jvm}" files="tests.jar,main.jar"/>
      <restrict>
        <path refid="maven.test.classpath"/>
        <name xmlns="antlib:org.apache.tools.ant.types.resources.selectors" name="*.jar"/>
      </restrict>
    </pathconvert>
    <echo file="${child.jvm}/class-path.txt" encoding="UTF-8" message="${jars}"/>
    <java classname="io.github.jedisfailover.testsupport.ChildJvmRehearsal" classpath="${jars}" fork="true"
          timeout="120000" output="${child.jvm}/output.txt">
      <jvmarg value="-XX:ArchiveClassesAtExit=${child.jvm}/classes.jsa"/>
      <jvmarg line="${test.jvm}"/>
    </java>
  </target>

  <target name="slowest-tests">
    <loadresource property="slowest" quiet="true">
      <concat>
        <fileset dir="${project.build.directory}" includes="*-reports/*.txt">
          <date datetime="${started}" pattern="yyyy-MM-dd'T'HH:mm:ssX" when="after"/>
        </fileset>
      </concat>
      <filterchain>
        <tokenfilter>
          <containsregex pattern="^Tests run:.*Time elapsed: (\d+).* in io.github.jedisfailover.(\S+)" replace="     \1 s  \2"/>
          <!-- Seconds that are aligned to the right sort as text. -->
          <replaceregex pattern="^ *([ \d]{5} s)" replace="\1"/>
        </tokenfilter>
        <sortfilter reverse="true"/>
        <headfilter lines="20"/>
      </filterchain>
    </loadresource>
    <property name="slowest" value="No test has run."/>
    <echo level="info" message="The slowest test classes:${line.separator}${slowest}"/>
  </target>

  <!-- Copies the site's sources, and makes the changelog their upgrade page. -->
  <target name="site-sources">
    <delete dir="${project.build.directory}/site-sources"/>
    <copy todir="${project.build.directory}/site-sources">
      <fileset dir="src/site"/>
    </copy>
    <copy file="CHANGELOG.md" tofile="${project.build.directory}/site-sources/markdown/reference/upgrading.md" overwrite="true" encoding="UTF-8">
      <filterchain>
        <replacestring from="](src/site/markdown/" to="](../"/>
      </filterchain>
    </copy>
  </target>
</project>
