package io.barnabas.checker;

import com.google.errorprone.ErrorProneJavaCompiler;
import com.google.errorprone.scanner.BuiltInCheckerSuppliers;
import com.google.errorprone.scanner.ScannerSupplier;
import com.uber.nullaway.NullAway;
import javax.inject.Named;
import javax.tools.JavaCompiler;
import org.codehaus.plexus.compiler.javac.InProcessCompiler;
import org.codehaus.plexus.compiler.javac.JavacCompiler;
import org.codehaus.plexus.compiler.javac.JavaxToolsCompiler;

/**
 * Javac with Error Prone and NullAway, loaded once for the whole build. As plugins of javac they
 * are loaded anew for each compilation, and never run at full speed.
 */
@Named("checking")
public final class CheckingCompiler extends JavacCompiler {
  @Override
  protected InProcessCompiler inProcessCompiler() {
    return new JavaxToolsCompiler() {
      @Override
      protected JavaCompiler newJavaCompiler() {
        return new ErrorProneJavaCompiler(
            BuiltInCheckerSuppliers.defaultChecks()
                .plus(ScannerSupplier.fromBugCheckerClasses(NullAway.class)));
      }
    };
  }
}
